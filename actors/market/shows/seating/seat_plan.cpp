#include "actors/market/shows/seating/seat_plan.hpp"

#include <algorithm>
#include <array>

#include "base/bytes.hpp"

namespace usher {
namespace {

constexpr std::uint8_t seats_schema = 1, places_and_areas_schema = 2;
constexpr std::uint64_t place_bound = 1U << 18U;  // the places of extras begin here

// A coordinate is stored as its zigzag-encoded distance from the previous seat's.
std::uint32_t coordinate_step(std::int32_t from, std::int32_t to) {
  const std::uint32_t step = static_cast<std::uint32_t>(to) - static_cast<std::uint32_t>(from);
  return (step << 1U) ^ (0U - (step >> 31U));
}

std::int32_t coordinate_after(std::int32_t from, std::uint32_t step) {
  return static_cast<std::int32_t>(static_cast<std::uint32_t>(from) +
                                   ((step >> 1U) ^ (0U - (step & 1U))));
}

std::uint32_t read_below(ByteReader& in, std::uint64_t bound = std::uint64_t{1} << 32U) {
  const std::uint64_t value = in.varint();
  if (value >= bound) in.fail();
  return static_cast<std::uint32_t>(value);
}

void write_places_and_areas(ByteWriter& out, const SeatPlan& plan) {
  out.boolean(!plan.places.empty());
  for (const SeatIndex place : plan.places) out.varint(place);
  out.varint(plan.areas.size());
  for (const SeatPlan::Area& area : plan.areas) {
    out.u8(static_cast<std::uint8_t>(area.kind)).text(area.text).boolean(area.is_round);
    for (const std::int32_t each : {area.x, area.y, area.width, area.height})
      out.varint(coordinate_step(0, each));
    out.varint(area.rotation).varint(area.capacity).varint(area.corners.size());
    for (const auto& corner : area.corners)
      out.varint(coordinate_step(0, corner.x)).varint(coordinate_step(0, corner.y));
  }
}

void read_places_and_areas(ByteReader& in, SeatPlan& plan) {
  if (in.boolean()) plan.places.resize(plan.seats.size());
  for (SeatIndex& place : plan.places) place = read_below(in, place_bound);
  if (!in.ok()) return;
  const auto by_place = plan.seats_by_place();
  if (std::ssize(by_place) - std::ranges::count(by_place, no_seat) != std::ssize(plan.seats))
    in.fail();
  const auto coordinate = [&in] { return coordinate_after(0, read_below(in)); };
  for (auto left = read_below(in, SeatPlan::areas_max + 1); left > 0 && in.ok(); --left) {
    SeatPlan::Area& area = plan.areas.emplace_back();
    area.kind = AreaKind{in.u8()};
    if (area.kind < AreaKind::shape || area.kind > AreaKind::label) in.fail();
    area.text = in.text();
    area.is_round = in.boolean();
    for (std::int32_t* each : {&area.x, &area.y, &area.width, &area.height}) *each = coordinate();
    area.rotation = read_below(in);
    area.capacity = read_below(in);
    for (auto corners = read_below(in, SeatPlan::corners_max + 1); corners > 0 && in.ok();
         --corners)
      area.corners.push_back({coordinate(), coordinate()});
  }
  if (plan.places.empty() && plan.areas.empty()) in.fail();
}

}  // namespace

std::string_view name_of(AreaKind kind) {
  constexpr std::array names = {"shape", "stage", "standing", "table", "label"};
  return names.at(static_cast<std::size_t>(kind) - 1);
}

std::vector<SeatIndex> SeatPlan::seats_by_place() const {
  std::vector<SeatIndex> by_place(places.empty() ? seats.size() : std::ranges::max(places) + 1,
                                  no_seat);
  for (SeatIndex seat = 0; seat < seats.size(); ++seat) by_place[place_of(seat)] = seat;
  return by_place;
}

std::string encode_plan(const SeatPlan& plan) {
  const bool has_only_seats = plan.places.empty() && plan.areas.empty();
  ByteWriter out;
  out.u8(has_only_seats ? seats_schema : places_and_areas_schema);
  for (const auto* names : {&plan.categories, &plan.sections}) {
    out.varint(names->size());
    for (const std::string& name : *names) out.text(name);
  }
  out.varint(plan.rows.size());
  std::int32_t x = 0, y = 0;
  for (const SeatPlan::Row& row : plan.rows) {
    out.varint(row.section).text(row.label).varint(row.count);
    for (SeatIndex i = row.first; i < row.first + row.count; ++i) {
      const SeatPlan::Seat& seat = plan.seats[i];
      out.text(seat.label).varint(seat.category).boolean(seat.joins_previous);
      out.varint(coordinate_step(x, seat.x)).varint(coordinate_step(y, seat.y));
      x = seat.x;
      y = seat.y;
    }
  }
  if (!has_only_seats) write_places_and_areas(out, plan);
  return out.take();
}

std::optional<SeatPlan> decode_plan(std::string_view bytes) {
  ByteReader in{bytes};
  const std::uint8_t schema = in.u8();
  if (schema != seats_schema && schema != places_and_areas_schema) return std::nullopt;
  SeatPlan plan;
  for (auto* names : {&plan.categories, &plan.sections})
    for (auto left = in.varint(); left > 0 && in.ok(); --left) names->emplace_back(in.text());
  std::int32_t x = 0, y = 0;
  const std::uint32_t rows = read_below(in);
  for (std::uint32_t number = 0; number < rows && in.ok(); ++number) {
    SeatPlan::Row& row = plan.rows.emplace_back();
    row.section = read_below(in, plan.sections.size());
    row.label = in.text();
    row.first = static_cast<SeatIndex>(plan.seats.size());
    row.count = read_below(in);
    for (std::uint32_t i = 0; i < row.count && in.ok(); ++i) {
      SeatPlan::Seat& seat = plan.seats.emplace_back();
      seat.label = in.text();
      seat.row = number;
      seat.category = read_below(in, plan.categories.size());
      seat.joins_previous = in.boolean();
      if (i == 0 && seat.joins_previous) in.fail();
      seat.x = x = coordinate_after(x, read_below(in));
      seat.y = y = coordinate_after(y, read_below(in));
    }
  }
  if (schema == places_and_areas_schema) read_places_and_areas(in, plan);
  if (!in.done()) return std::nullopt;
  return plan;
}

}  // namespace usher
