#include "http/shows/seat_view.hpp"

#include "http/front/base64.hpp"
#include "http/front/etag.hpp"

namespace usher::http {
namespace {

// Returns the seat after the line.
SeatIndex write_seat_line(JsonWriter& json, const SeatPlan& plan, SeatIndex first,
                          SeatIndex row_end) {
  const auto& seats = plan.seats;
  const auto step_to = [&](SeatIndex i) {
    return std::pair{seats[i].x - seats[i - 1].x, seats[i].y - seats[i - 1].y};
  };
  SeatIndex end = first + 1;
  while (end < row_end && seats[end].joins_previous &&
         seats[end].category == seats[first].category && step_to(end) == step_to(first + 1))
    ++end;
  const auto step = end - first > 1 ? step_to(first + 1) : std::pair{0, 0};
  json.begin_object().field("category", seats[first].category);
  json.field("x", seats[first].x).field("y", seats[first].y);
  json.field("dx", step.first).field("dy", step.second).key("seats").begin_array();
  for (SeatIndex i = first; i < end; ++i) json.text(seats[i].label);
  json.end_array().end_object();
  return end;
}

// The seats of a row from `first` on, as far as their places are consecutive. Returns their number.
std::size_t write_row_piece(JsonWriter& json, const SeatPlan& plan, SeatIndex first) {
  const SeatPlan::Row& row = plan.row_of(first);
  SeatIndex end = first + 1;
  while (end < row.first + row.count && plan.place_of(end) == plan.place_of(end - 1) + 1) ++end;
  json.begin_object().field("section", row.section).field("row", row.label);
  if (!plan.places.empty()) json.field("position", first);
  json.key("lines").begin_array();
  for (SeatIndex i = first; i < end;) i = write_seat_line(json, plan, i, end);
  json.end_array().end_object();
  return end - first;
}

// They look like seats that are never free, so a client that counts seats gets every ID right.
std::size_t write_absent_places(JsonWriter& json, const std::vector<SeatIndex>& by_place,
                                std::size_t first) {
  json.begin_object().field("section", 0).field("row", "").field("absent", true);
  json.key("lines").begin_array().begin_object().field("category", 0);
  json.field("x", 0).field("y", 0).field("dx", 0).field("dy", 0).key("seats").begin_array();
  std::size_t end = first;
  for (; by_place[end] == no_seat; ++end) json.text("");
  json.end_array().end_object().end_array().end_object();
  return end - first;
}

void write_area(JsonWriter& json, const SeatPlan::Area& area) {
  json.begin_object().field("kind", name_of(area.kind)).field("text", area.text);
  json.field("x", area.x).field("y", area.y);
  json.field("width", area.width).field("height", area.height);
  json.field("rotation", area.rotation).field("round", area.is_round);
  if (area.capacity > 0) json.field("capacity", area.capacity);
  if (!area.corners.empty())
    json.key("corners").array(area.corners, [](JsonWriter& out, const auto& corner) {
      out.begin_object().field("x", corner.x).field("y", corner.y).end_object();
    });
  json.end_object();
}

// Lengths of alternating runs of unchanged and changed seats. The bitmaps have one size.
std::string seat_changes_json(std::string_view before, std::string_view after) {
  return json_of([&](JsonWriter& json) {
    json.begin_array();
    const std::size_t seats = 8 * after.size();
    std::size_t run_start = 0;
    bool is_changed = false;
    for (std::size_t seat = 0; seat < seats; ++seat) {
      if (!is_changed && before[seat / 8] == after[seat / 8]) {
        seat |= 7U;
      } else if ((is_seat_free(before, seat) != is_seat_free(after, seat)) != is_changed) {
        json.value(seat - std::exchange(run_start, seat));
        is_changed = !is_changed;
      }
    }
    if (is_changed) json.value(seats - run_start);
    json.end_array();
  });
}

}  // namespace

std::string plan_json(const ShowId& id, const SeatPlan& plan) {
  const auto write_name = [](JsonWriter& json, const std::string& name) { json.text(name); };
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("firstTicketId", ticket_at(id, 0).hex());
    json.key("categories").array(plan.categories, write_name);
    json.key("sections").array(plan.sections, write_name);
    json.key("rows").begin_array();
    const auto by_place = plan.seats_by_place();
    for (std::size_t place = 0; place < by_place.size();)
      place += by_place[place] == no_seat ? write_absent_places(json, by_place, place)
                                          : write_row_piece(json, plan, by_place[place]);
    json.end_array();
    if (!plan.areas.empty()) json.key("areas").array(plan.areas, write_area);
    json.end_object();
  });
}

std::string plan_identity(const Show::State& show) {
  std::string identity = show.plan.digest;
  for (const Show::SeatGroup& group : show.plan.groups) identity += '\n' + group.category;
  if (show.former_names)  // a standing area follows its category's name
    for (const Show::Rename& rename : *show.former_names) identity += '\n' + rename.to;
  return identity;
}

void write_seat_kinds(JsonWriter& json, const SeatMarks& marks) {
  json.begin_array();
  for (auto run = marks.begin(); run != marks.end();) {
    MarkedSeats joined = *run;
    while (++run != marks.end() && run->mark.kind == joined.mark.kind &&
           run->first == joined.first + joined.count)
      joined.count += run->count;
    if (joined.mark.kind == SeatKind::ordinary) continue;
    json.begin_object().field("first", joined.first).field("count", joined.count);
    json.field("kind", name_of(joined.mark.kind)).end_object();
  }
  json.end_array();
}

std::string seat_marks_json(const ShowId& id, const SeatMarks& marks,
                            const Availability& availability) {
  return json_of([&](JsonWriter& json) {
    json.begin_object().key("held").begin_array();
    for (const MarkedSeats& range : marks)
      for (auto seat = range.first; range.mark.is_held && seat < range.first + range.count; ++seat)
        json.text(ticket_at(id, seat).hex());
    json.end_array().key("taken").begin_array();
    if (availability.held_but_taken)
      for (const std::uint64_t seat : *availability.held_but_taken)
        json.text(ticket_at(id, seat).hex());
    write_seat_kinds(json.end_array().key("seatKinds"), marks);
    json.end_object();
  });
}

bool is_seat_free(std::string_view bitmap, std::size_t seat) {
  return seat / 8 < bitmap.size() && ((bitmap[seat / 8] >> (seat % 8)) & 1) != 0;
}

AvailabilityUpdates::AvailabilityUpdates(const ShowView& view,
                                         const AvailabilityUpdates* previous) {
  const auto bitmap = std::make_shared<const std::string>(view.availability->free_seats);
  const std::string cursor = hex_hash(*bitmap);
  const auto render = [&](std::string_view name, std::string_view seats) {
    return json_of([&](JsonWriter& json) {
      json.begin_object().field("cursor", cursor).field("version", view.show.version - 1);
      json.field("status", name_of(view.show.status(view.now)));
      json.field("available", view.available()).key("categories").begin_array();
      for (const std::size_t i : view.categories()) json.value(view.counts_of(i).free);
      json.end_array();
      if (view.show.marks) {
        json.key("accessible").begin_array();
        for (const std::size_t i : view.categories())
          json.value(view.counts_of(i).accessible.value_or(0));
        json.end_array();
      }
      json.key(name).raw(seats).end_object();
    });
  };
  whole_ = render("free", '"' + base64(*bitmap) + '"');
  moments_.push_back({cursor, bitmap, render("changes", "[]")});
  if (!previous) return;
  for (const Moment& old : previous->moments_) {
    if (moments_.size() == cursors_max) break;
    if (old.cursor == cursor || old.bitmap->size() != bitmap->size()) continue;
    std::string update = render("changes", seat_changes_json(*old.bitmap, *bitmap));
    if (update.size() < whole_.size())
      moments_.push_back({old.cursor, old.bitmap, std::move(update)});
  }
}

const std::string& AvailabilityUpdates::since(std::string_view cursor) const {
  for (const Moment& moment : moments_)
    if (moment.cursor == cursor) return moment.update;
  return whole_;
}

std::size_t AvailabilityUpdates::bytes() const {
  constexpr std::size_t overhead = 4'096;
  std::size_t sum = overhead + whole_.size();
  for (const Moment& moment : moments_) sum += moment.bitmap->size() + moment.update.size();
  return sum;
}

}  // namespace usher::http
