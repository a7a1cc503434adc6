// Seats from a pretix seating plan: zones of rows of seats, each placed relative to its parent.
// Members come in any order, so seats wait until their row and zone are complete.
#include <array>
#include <deque>
#include <functional>
#include <utility>

#include "http/shows/imports/cells.hpp"
#include "http/shows/imports/json_tree.hpp"
#include "http/shows/imports/pretix_areas.hpp"
#include "http/shows/imports/seat_collector.hpp"

namespace usher::http {
namespace pretix_plan {
namespace {

constexpr std::string_view keys[] = {"zones",       "name",     "rows",     "row_number", "seats",
                                     "seat_number", "category", "position", "x",          "y",
                                     "areas",       "shape",    "rotation", "rectangle",  "circle",
                                     "ellipse",     "polygon",  "text",     "width",      "height",
                                     "radius",      "points",   "kind",     "capacity",   "place"};

struct Point {
  double x = 0;
  double y = 0;
};

// `line` is that of the last position that was an object.
std::expected<std::optional<Point>, Phrase> position_of(const JsonNode& node, std::size_t line) {
  const JsonValue position = node.value()["position"];
  if (!position.is_given() || position.is_null()) return std::nullopt;
  const auto x = read_coordinate(position["x"].plain_text()),
             y = read_coordinate(position["y"].plain_text());
  if (!x || !y)
    return error_in_line(position.is_object() ? line : node.line,
                         phrase("a position needs the numbers x and y"));
  return Point{*x, *y};
}

// Checked before it is stored, so that waiting seats take little memory.
std::expected<std::string, Phrase> label_of(const JsonNode& node, std::string_view key,
                                            const Phrase& subject) {
  return read_label(node.text_of(key)).transform_error([&](const Phrase& cause) {
    return error_in_line(node.line, phrase("{0} {1}", subject, cause)).error();
  });
}

class Reader {
 public:
  explicit Reader(const ImportRules& rules) : is_drawn_(rules.is_drawn), collector_(rules) {}

  std::expected<bool, Phrase> filter(std::span<const JsonNode> path) {
    constexpr std::string_view lists[] = {"zones", "rows", "seats"};
    const JsonNode& node = path.back();
    if (path.size() > 3 && path[1].key == "zones" && path[3].key == "areas")
      return filter_area(path.subspan(3));
    if (path.size() == 1) return true;
    if (path.size() % 2 == 0 && node.key == "position") {
      position_lines_.at(path.size() - 1) = node.line;
      return true;
    }
    const std::size_t level = path.size() / 2;
    for (std::size_t i = 0; i < level; ++i)
      if (i == std::size(lists) || path[2 * i + 1].key != lists[i]) return false;
    if (path.size() % 2 == 0) {  // a list, whose objects are gone by now
      if (node.tree.is_array() && node.tree.empty()) return true;
      return error_in_line(node.line, phrase("{0} must be a list of objects", node.key));
    }
    const auto position = position_of(node, position_lines_.at(path.size()));
    if (!position) return std::unexpected{position.error()};
    const Point origin = position->value_or(Point{});
    ImportStep step;
    if (level == 1) step = end_zone(node, origin);
    if (level == 2) step = end_row(node, origin);
    if (level == 3) step = end_seat(node, *position);
    if (!step) return std::unexpected{step.error()};
    return false;
  }

  SeatImport finish() && { return std::move(collector_).finish(); }

 private:
  struct Seat {
    std::size_t line = 0;
    std::size_t row = 0;
    std::string number;
    std::string category;
    std::optional<Point> position;
    SeatKind kind = SeatKind::ordinary;
    SeatIndex place = no_seat;
  };
  struct Row {
    std::string number;
    Point origin;
  };

  // `path` begins with the list of areas.
  std::expected<bool, Phrase> filter_area(std::span<const JsonNode> path) {
    constexpr std::size_t depth_max = 5;  // of a polygon's point
    const std::size_t line = path.back().line;
    if (path.size() == 2) {
      auto areas = areas_in(path.back().value());
      if (!areas) return error_in_line(line, areas.error());
      for (auto& area : *areas) areas_.push_back(std::move(area));
      if (areas_.size() > SeatPlan::areas_max)
        return error_in_line(line,
                             phrase("a plan can have at most {0} areas", SeatPlan::areas_max));
    }
    if (path.size() <= 2 || path.size() > depth_max) return false;
    if (path[path.size() - 2].tree.size() < SeatPlan::corners_max) return true;
    return error_in_line(line,
                         phrase("a shape can have at most {0} corners", SeatPlan::corners_max));
  }

  ImportStep end_seat(const JsonNode& seat, std::optional<Point> position) {
    if (++count_ > Show::places_max) return too_many_seats(seat.line);
    auto number = label_of(seat, "seat_number", the_seat_);
    if (!number) return std::unexpected{number.error()};
    if (number->empty()) return error_in_line(seat.line, phrase("the seat number is missing"));
    auto category = label_of(seat, "category", the_category_);
    if (!category) return std::unexpected{category.error()};
    seats_.push_back({seat.line, rows_.size(), std::move(*number), std::move(*category), position});
    if (!is_drawn_) return {};
    if (!position) return error_in_line(seat.line, phrase("a position needs the numbers x and y"));
    const auto kind = read_seat_kind(seat.text_of("kind"));
    if (!kind)
      return error_in_line(
          seat.line, phrase("the kind {0} must be empty, ordinary, wheelchair, companion or unsold",
                            quoted_cell(seat.text_of("kind"))));
    seats_.back().kind = *kind;
    if (const double place = read_coordinate(seat.text_of("place")).value_or(-1);
        place >= 0 && place < Show::places_max)
      seats_.back().place = static_cast<SeatIndex>(place);
    return {};
  }

  ImportStep end_row(const JsonNode& row, Point origin) {
    if (seats_.empty() || seats_.back().row != rows_.size()) return {};
    auto number = label_of(row, "row_number", the_row_);
    if (!number) return std::unexpected{number.error()};
    rows_.push_back({std::move(*number), origin});
    return {};
  }

  ImportStep end_zone(const JsonNode& zone, Point origin) {
    const std::string_view name = zone.text_of("name");
    for (std::size_t previous_row = rows_.size(); !seats_.empty(); seats_.pop_front()) {
      const Seat& seat = seats_.front();
      const Row& row = rows_[seat.row];
      SeatEntry entry{seat.line, name, row.number, seat.number, seat.category};
      entry.kind = seat.kind;
      entry.place = seat.place;
      // Rows with one number are pieces of one row.
      entry.follows_aisle = std::exchange(previous_row, seat.row) != seat.row;
      if (seat.position) {
        entry.x = origin.x + row.origin.x + seat.position->x;
        entry.y = origin.y + row.origin.y + seat.position->y;
      }
      if (auto step = collector_.add(entry); !step) return step;
    }
    rows_.clear();
    for (auto& area : std::exchange(areas_, {})) {
      area.x += origin.x;
      area.y += origin.y;
      if (auto step = collector_.add_area(zone.line, std::move(area), name); !step) return step;
    }
    return {};
  }

  const Phrase the_seat_ = phrase("the seat");
  const Phrase the_category_ = phrase("the category");
  const Phrase the_row_ = phrase("the row");
  const bool is_drawn_;
  SeatCollector collector_;
  std::deque<Seat> seats_;  // of the current zone
  std::deque<Row> rows_;
  std::vector<PlanArea<double>> areas_;
  std::size_t count_ = 0;
  std::array<std::size_t, JsonNode::depth_max> position_lines_{};  // by the depth of their owner
};

}  // namespace
}  // namespace pretix_plan

SeatImport import_pretix(const EncodedText& text, const ImportRules& rules) {
  pretix_plan::Reader reader{rules};
  TextCursor cursor{text};
  const auto root = parse_json_tree(cursor, pretix_plan::keys,
                                    std::bind_front(&pretix_plan::Reader::filter, &reader));
  if (!root) return std::unexpected{root.error()};
  if (!root->value()["zones"].is_given())
    return error_in_line(root->line, phrase("a pretix seating plan needs a list of zones"));
  return std::move(reader).finish();
}

}  // namespace usher::http
