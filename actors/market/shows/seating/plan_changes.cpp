#include "actors/market/shows/seating/plan_changes.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "base/text.hpp"

namespace usher {
namespace plan_changes {
namespace {

using Labels = std::tuple<std::string_view, std::string_view, std::string_view>;

Labels labels_of(const SeatPlan& plan, SeatIndex seat) {
  return {plan.section_of(seat), plan.row_of(seat).label, plan.seats[seat].label};
}

SeatIndex seat_at(const std::vector<SeatIndex>& by_place, SeatIndex place) {
  return place < by_place.size() ? by_place[place] : no_seat;
}

std::vector<std::string> folded_categories(const SeatPlan& plan) {
  std::vector<std::string> names(plan.categories.size());
  std::ranges::transform(plan.categories, names.begin(), folded);
  return names;
}

}  // namespace
}  // namespace plan_changes

std::vector<SeatIndex> former_places(const SeatPlan& former, const SeatPlan& next) {
  using namespace plan_changes;
  std::vector<SeatIndex> unnamed = former.seats_by_place();
  std::vector<SeatIndex> places(next.seats.size(), no_seat);
  for (std::size_t seat = 0; seat < next.places.size(); ++seat) {
    const SeatIndex place = next.places[seat];
    if (seat_at(unnamed, place) == no_seat) continue;
    places[seat] = place;
    unnamed[place] = no_seat;
  }
  std::map<Labels, SeatIndex> by_labels;
  for (const SeatIndex seat : unnamed)
    if (seat != no_seat) by_labels.emplace(labels_of(former, seat), former.place_of(seat));
  for (SeatIndex seat = 0; seat < places.size(); ++seat)
    if (places[seat] == no_seat)
      if (const auto found = by_labels.extract(labels_of(next, seat)))
        places[seat] = found.mapped();
  return places;
}

std::vector<SeatIndex> changed_places(const SeatPlan& former, const SeatPlan& next) {
  using namespace plan_changes;
  const auto by_place = next.seats_by_place();
  const auto before = folded_categories(former), after = folded_categories(next);
  std::vector<SeatIndex> changed;
  for (const SeatIndex old : former.seats_by_place()) {
    if (old == no_seat) continue;
    const SeatIndex seat = seat_at(by_place, former.place_of(old));
    if (seat == no_seat || labels_of(former, old) != labels_of(next, seat) ||
        before[former.seats[old].category] != after[next.seats[seat].category])
      changed.push_back(former.place_of(old));
  }
  return changed;
}

SeatIndex first_added_place(const SeatPlan& former, const SeatPlan& next) {
  const auto by_place = former.seats_by_place();
  SeatIndex first = no_seat;
  for (SeatIndex seat = 0; seat < next.seats.size(); ++seat)
    if (plan_changes::seat_at(by_place, next.place_of(seat)) == no_seat)
      first = std::min(first, next.place_of(seat));
  return first;
}

}  // namespace usher
