#include "http/shows/imports/pretix_areas.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "actors/market/domain/shows/show.hpp"
#include "base/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {
namespace pretix_areas {
namespace {

using Area = PlanArea<double>;
using Point = Area::Corner;

constexpr double full_turn = 360;

double number(const JsonValue& node, std::string_view key) {
  return read_coordinate(node[key].plain_text()).value_or(0);
}

Point point(const JsonValue& node) { return {number(node, "x"), number(node, "y")}; }

// Its middle is relative to the node's position, which is a corner of a rectangle.
Area outline_of(const JsonValue& node) {
  const std::string_view shape = node["shape"].plain_text();
  const JsonValue size = node[shape];
  Area area{.is_round = shape == "circle" || shape == "ellipse"};
  if (shape == "rectangle") {
    area.width = number(size, "width");
    area.height = number(size, "height");
    area.x = area.width / 2;
    area.y = area.height / 2;
  } else if (shape == "circle") {
    area.width = area.height = 2 * number(size, "radius");
  } else if (shape == "ellipse") {
    area.width = 2 * number(size["radius"], "x");
    area.height = 2 * number(size["radius"], "y");
  } else if (const auto points = size["points"].items(); !points.empty()) {
    for (const JsonValue& each : points) area.corners.push_back(point(each));
    const auto [left, right] = std::ranges::minmax(area.corners, {}, &Point::x);
    const auto [top, bottom] = std::ranges::minmax(area.corners, {}, &Point::y);
    area.width = right.x - left.x;
    area.height = bottom.y - top.y;
    area.x = (left.x + right.x) / 2;
    area.y = (top.y + bottom.y) / 2;
    for (Point& corner : area.corners) corner = {corner.x - area.x, corner.y - area.y};
  }
  return area;
}

AreaKind kind_of(const JsonValue& node, const std::string& text) {
  for (const AreaKind kind :
       {AreaKind::shape, AreaKind::stage, AreaKind::standing, AreaKind::table})
    if (node["kind"].plain_text() == name_of(kind)) return kind;
  const std::string word = folded(text);
  for (const char* stage : {"stage", "buhne", "buehne", "scene", "escenario", "palco", "podium"})
    if (word == stage) return AreaKind::stage;
  return AreaKind::shape;
}

void place(Area& area, const JsonValue& node) {
  const double degrees = std::fmod(number(node, "rotation"), full_turn) + full_turn;
  const double angle = degrees * 2 * std::numbers::pi / full_turn;
  const Point origin = point(node["position"]), middle{area.x, area.y};
  area.x = origin.x + middle.x * std::cos(angle) - middle.y * std::sin(angle);
  area.y = origin.y + middle.x * std::sin(angle) + middle.y * std::cos(angle);
  area.rotation = static_cast<std::uint32_t>(std::fmod(std::round(degrees), full_turn));
}

}  // namespace
}  // namespace pretix_areas

std::expected<std::vector<PlanArea<double>>, Phrase> areas_in(const JsonValue& area) {
  using namespace pretix_areas;
  const JsonValue caption = area["text"];
  const auto label = read_label(caption["text"].plain_text());
  if (!label)
    return std::unexpected{phrase("{0} {1}", phrase("the text of a shape"), label.error())};
  const std::string& text = *label;
  const double capacity = number(area, "capacity");
  if (capacity < 0 || capacity > Show::places_max || capacity != std::floor(capacity))
    return std::unexpected{
        phrase("{0} {1}", phrase("the capacity of an area"),
               phrase("must be a whole number from {0} to {1}", 0, Show::places_max))};
  const Point text_at = point(caption["position"]);
  std::vector<Area> found;
  bool is_text_apart = true;
  if (Area shape = outline_of(area); shape.width > 0 && shape.height > 0) {
    is_text_apart =
        caption["position"].is_given() && (std::abs(text_at.x - shape.x) > shape.width / 4 ||
                                           std::abs(text_at.y - shape.y) > shape.height / 4);
    if (!is_text_apart) shape.text = text;
    shape.kind = kind_of(area, text);
    shape.capacity = static_cast<std::uint32_t>(capacity);
    found.push_back(std::move(shape));
  }
  if (is_text_apart && !text.empty())
    found.push_back({AreaKind::label, text, false, text_at.x, text_at.y});
  for (Area& each : found) place(each, area);
  return found;
}

}  // namespace usher::http
