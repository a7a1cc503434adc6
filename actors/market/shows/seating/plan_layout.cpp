#include "actors/market/shows/seating/plan_layout.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "base/text.hpp"

namespace usher {
namespace plan_layout {
namespace {

using Seats = std::vector<PlanDraft::Seat>;

// In seat distances.
constexpr double row_distance = 1.2;
constexpr double section_distance = 5;
constexpr double extent_max = 10'000'000;
constexpr double hall_width_min = 40;
constexpr double wide_seat_max = 3;  // seats that are further apart stand alone

constexpr std::size_t traced_seats_max = 500;  // in a row; tracing takes quadratic time

struct Box {
  double left = std::numeric_limits<double>::max(), right = -left, top = left, bottom = -left;
  void cover(const Seats& seats) {
    for (const auto& seat : seats) {
      left = std::min(left, seat.x);
      right = std::max(right, seat.x);
      top = std::min(top, seat.y);
      bottom = std::max(bottom, seat.y);
    }
  }
  [[nodiscard]] double width() const { return right - left; }
  [[nodiscard]] double height() const { return bottom - top; }
};

std::vector<double> gaps_of(const Seats& seats) {
  std::vector<double> gaps;
  for (std::size_t i = 1; i < seats.size(); ++i)
    gaps.push_back(std::hypot(seats[i].x - seats[i - 1].x, seats[i].y - seats[i - 1].y));
  return gaps;
}

double length_of(const Seats& seats) {
  const auto gaps = gaps_of(seats);
  return std::accumulate(gaps.begin(), gaps.end(), 0.0);
}

// The lower median.
double typical_gap(std::vector<double> gaps) {
  std::erase_if(gaps, [](double gap) { return gap < 1e-6; });
  if (gaps.empty()) return 1;
  const auto middle = gaps.begin() + static_cast<std::ptrdiff_t>((gaps.size() - 1) / 2);
  std::nth_element(gaps.begin(), middle, gaps.end());
  return *middle;
}

// Sorts along the row's longer side, unless the file's order is the shorter walk, as it is around
// a table or a horseshoe.
void put_in_order(Seats& seats) {
  Box box;
  box.cover(seats);
  const auto precedes = [is_wide = box.width() >= box.height()](const auto& a, const auto& b) {
    return is_wide ? a.x < b.x : a.y < b.y;
  };
  if (std::is_sorted(seats.begin(), seats.end(), precedes)) return;
  Seats sorted = seats;
  std::sort(sorted.begin(), sorted.end(), precedes);
  if (length_of(sorted) <= length_of(seats) * 1.001) seats = std::move(sorted);
}

using Links = std::vector<std::vector<std::size_t>>;  // for each seat, at most two others

double squared_distance(const PlanDraft::Seat& a, const PlanDraft::Seat& b) {
  return (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y);
}

// Links seats to their two nearest, shortest link first, into chains without branches or loops.
Links chains_of(const Seats& seats) {
  using Link = std::tuple<double, std::size_t, std::size_t>;
  std::vector<Link> candidates;
  for (std::size_t a = 0; a < seats.size(); ++a) {
    std::array<Link, 2> nearest;
    nearest.fill({std::numeric_limits<double>::max(), a, a});
    for (std::size_t b = 0; b < seats.size(); ++b) {
      const double distance = squared_distance(seats[a], seats[b]);
      if (b == a || distance >= std::get<0>(nearest[1])) continue;
      nearest[1] = {distance, a, b};
      if (nearest[1] < nearest[0]) std::swap(nearest[0], nearest[1]);
    }
    candidates.insert(candidates.end(), nearest.begin(), nearest.end());
  }
  std::sort(candidates.begin(), candidates.end());

  Links links(seats.size());
  std::vector<std::size_t> other_end(seats.size());  // valid for the ends of chains
  std::iota(other_end.begin(), other_end.end(), std::size_t{0});
  for (const auto& [distance, a, b] : candidates) {
    if (a == b || links[a].size() == 2 || links[b].size() == 2 || other_end[a] == b) continue;
    links[a].push_back(b);
    links[b].push_back(a);
    const std::size_t first = other_end[a], last = other_end[b];
    other_end[first] = last;
    other_end[last] = first;
  }
  return links;
}

// Follows each chain to its end, and goes on at the nearest end of another.
Seats traced(const Seats& seats) {
  const Links links = chains_of(seats);
  std::vector<bool> is_taken(seats.size());
  Seats path;
  while (path.size() < seats.size()) {
    const PlanDraft::Seat& from = path.empty() ? seats.front() : path.back();
    std::size_t at = seats.size();
    for (std::size_t i = 0; i < seats.size(); ++i)
      if (!is_taken[i] && links[i].size() < 2 &&
          (at == seats.size() ||
           squared_distance(from, seats[i]) < squared_distance(from, seats[at])))
        at = i;
    while (!is_taken[at]) {
      is_taken[at] = true;
      path.push_back(seats[at]);
      const auto& next = links[at];
      if (!next.empty()) at = is_taken[next.front()] ? next.back() : next.front();
    }
  }
  return path;
}

// A row that bends back follows neither an axis nor, if it is listed by number or in pieces, the
// file. The traced order replaces the present one only if it finds more neighbours.
void follow_curve(Seats& seats) {
  if (seats.size() < 3 || seats.size() > traced_seats_max) return;
  const auto present = gaps_of(seats);
  const auto [narrowest, widest] = std::minmax_element(present.begin(), present.end());
  if (*widest < PlanDraft::aisle_ratio * *narrowest) return;
  Seats path = traced(seats);
  const double aisle = PlanDraft::aisle_ratio * typical_gap(gaps_of(path));
  const auto neighbours_in = [aisle](const Seats& order) {
    const auto gaps = gaps_of(order);
    return std::count_if(gaps.begin(), gaps.end(), [aisle](double gap) { return gap < aisle; });
  };
  if (neighbours_in(path) > neighbours_in(seats)) seats = std::move(path);
}

// Makes the typical distance between neighbours 1.
void normalize(PlanDraft& draft) {
  std::vector<double> gaps;
  for (auto& row : draft.rows) {
    if (draft.is_drawn) break;
    put_in_order(row.seats);
    if (draft.has_y) follow_curve(row.seats);
    for (const double gap : gaps_of(row.seats)) gaps.push_back(gap);
  }
  double unit = draft.counts_seats ? 1 : typical_gap(std::move(gaps));
  if (draft.is_drawn) unit = SeatPlan::pitch;
  for (auto& [area, section] : draft.areas) {
    for (double* length : {&area.x, &area.y, &area.width, &area.height}) *length /= unit;
    for (auto& corner : area.corners) corner = {corner.x / unit, corner.y / unit};
  }
  std::vector<double> next_y(draft.sections.size());
  for (auto& row : draft.rows) {
    for (auto& seat : row.seats) {
      seat.x /= unit;
      seat.y = draft.has_y ? seat.y / unit : next_y[row.section];
    }
    next_y[row.section] += row_distance;
  }
}

enum class Side { left, middle, right };

Side side_named(const std::string& section) {
  std::string words = ' ' + folded(section) + ' ';
  std::ranges::replace_if(words, [](char c) { return std::string_view{"(),-/"}.contains(c); }, ' ');
  const auto has = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::any_of(names, [&](auto name) { return words.contains(name); });
  };
  const bool is_left = has({" left ", " links ", " linke ", " linker ", " gauche "});
  const bool is_right = has({" right ", " rechts ", " rechte ", " rechter ", " droite "});
  if (is_left == is_right) return Side::middle;
  return is_left ? Side::left : Side::right;
}

// Sections that each count from their own corner are arranged in a roughly square hall. Those that
// are named after a side stand on that side of the others.
void separate_sections(PlanDraft& draft) {
  std::vector<Box> boxes(draft.sections.size());
  for (const auto& row : draft.rows) boxes[row.section].cover(row.seats);
  std::set<std::pair<double, double>> corners;
  double area = 0;
  for (const Box& box : boxes) {
    corners.emplace(box.left, box.top);
    area += (box.width() + section_distance) * (box.height() + section_distance);
  }
  if (draft.is_drawn || (draft.has_y && corners.size() == boxes.size())) return;

  const double width = std::max(hall_width_min, 1.2 * std::sqrt(area));
  std::vector<Side> sides(boxes.size());
  std::ranges::transform(draft.sections, sides.begin(), side_named);
  std::vector<std::pair<double, double>> shifts(boxes.size());
  double right = 0;
  for (const Side side : {Side::left, Side::middle, Side::right}) {
    const double left = right;
    double x = 0, y = 0, bottom = 0;
    for (std::size_t i = 0; i < boxes.size(); ++i) {
      if (sides[i] != side) continue;
      const Box& box = boxes[i];
      if (x > 0 && (side != Side::middle || x + box.width() > width)) {
        x = 0;
        y = bottom + section_distance;
      }
      shifts[i] = {left + x - box.left, y - box.top};
      x += box.width() + section_distance;
      right = std::max(right, left + x);
      bottom = std::max(bottom, y + box.height());
    }
  }
  for (auto& [shape, section] : draft.areas) {
    shape.x += shifts[section].first;
    shape.y += shifts[section].second;
  }
  for (auto& row : draft.rows)
    for (auto& seat : row.seats) {
      seat.x += shifts[row.section].first;
      seat.y += shifts[row.section].second;
    }
}

// For each section, the greatest distance that its rows may have between neighbours.
std::vector<double> widest_seats(const PlanDraft& draft) {
  std::vector<std::vector<double>> gaps(draft.sections.size());
  for (const auto& row : draft.rows)
    for (const double gap : gaps_of(row.seats)) gaps[row.section].push_back(gap);
  std::vector<double> widest;
  widest.reserve(gaps.size());
  for (auto& each : gaps)
    widest.push_back(wide_seat_max * std::max(typical_gap(std::move(each)), 1.0));
  return widest;
}

// A row of wider seats has its own typical distance, unless it is too short to show one, has
// neighbours at the hall's, or consists of single seats.
double aisle_width(const PlanDraft& draft, const std::vector<double>& gaps, double widest_seat) {
  if (draft.counts_seats || gaps.size() < 2) return PlanDraft::aisle_ratio;
  const double narrowest = *std::min_element(gaps.begin(), gaps.end());
  if (narrowest > widest_seat) return PlanDraft::aisle_ratio;
  return PlanDraft::aisle_ratio * std::min(typical_gap(gaps), std::max(narrowest, 1.0));
}

std::int32_t coordinate(double seats) {
  const double bounded = std::clamp(seats, -extent_max, extent_max);
  return static_cast<std::int32_t>(std::lround(bounded * SeatPlan::pitch));
}

SeatPlan::Area placed(const PlanArea<double>& area, const Box& hall) {
  SeatPlan::Area on_map{area.kind,
                        area.text,
                        area.is_round,
                        coordinate(area.x - hall.left),
                        coordinate(area.y - hall.top),
                        coordinate(area.width),
                        coordinate(area.height),
                        area.rotation,
                        area.capacity};
  for (const auto& corner : area.corners)
    on_map.corners.push_back({coordinate(corner.x), coordinate(corner.y)});
  return on_map;
}

// A drawing has no order of rows, so the best are those whose middle is nearest to the stage.
void rank_rows(PlanDraft& draft) {
  const auto stage = std::ranges::find(draft.areas, AreaKind::stage,
                                       [](const PlanDraft::Area& area) { return area.shape.kind; });
  if (stage == draft.areas.end()) return;
  std::ranges::stable_sort(draft.rows, {}, [&](const PlanDraft::Row& row) {
    const PlanDraft::Seat& middle = row.seats[row.seats.size() / 2];
    return std::hypot(middle.x - stage->shape.x, middle.y - stage->shape.y);
  });
}

}  // namespace
}  // namespace plan_layout

SeatPlan lay_out(PlanDraft draft) {
  plan_layout::normalize(draft);
  plan_layout::separate_sections(draft);
  if (draft.is_drawn) plan_layout::rank_rows(draft);
  plan_layout::Box hall;
  for (const auto& row : draft.rows) hall.cover(row.seats);
  const auto widest = plan_layout::widest_seats(draft);

  SeatPlan plan{draft.categories, draft.sections, {}, {}};
  for (auto& row : draft.rows) {
    const auto number = static_cast<std::uint32_t>(plan.rows.size());
    plan.rows.push_back({row.section, row.label, static_cast<SeatIndex>(plan.seats.size()),
                         static_cast<std::uint32_t>(row.seats.size())});
    const auto gaps = plan_layout::gaps_of(row.seats);
    const double aisle = plan_layout::aisle_width(draft, gaps, widest[row.section]);
    for (std::size_t i = 0; i < row.seats.size(); ++i) {
      auto& seat = row.seats[i];
      plan.seats.push_back({std::move(seat.label), number, seat.category,
                            plan_layout::coordinate(seat.x - hall.left),
                            plan_layout::coordinate(seat.y - hall.top),
                            i > 0 && gaps[i - 1] < aisle});
      if (draft.is_drawn) plan.places.push_back(seat.place);
    }
  }
  for (const auto& area : draft.areas) plan.areas.push_back(plan_layout::placed(area.shape, hall));
  return plan;
}

}  // namespace usher
