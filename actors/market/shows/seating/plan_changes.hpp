// How the seats of a changed plan relate to those of the former one. Pure.
#pragma once

#include <vector>

#include "actors/market/shows/seating/seat_plan.hpp"

namespace usher {

// For each seat of `next`, its place in `former`, or no_seat if it is new. A seat has the place
// that it names, or else that of a seat with the same labels which no other seat names.
[[nodiscard]] std::vector<SeatIndex> former_places(const SeatPlan& former, const SeatPlan& next);

// The places of `former` whose seat is gone, or has other labels or another category. Ascending.
[[nodiscard]] std::vector<SeatIndex> changed_places(const SeatPlan& former, const SeatPlan& next);

// The lowest place that only `next` has, or no_seat.
[[nodiscard]] SeatIndex first_added_place(const SeatPlan& former, const SeatPlan& next);

}  // namespace usher
