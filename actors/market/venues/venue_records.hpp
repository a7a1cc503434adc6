// A seller's saved halls and sites. The caller has checked who asks.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "actors/market/domain/shows/seat_marks.hpp"
#include "actors/market/domain/venues/venue.hpp"
#include "actors/market/market.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"

namespace usher {

struct SavedHall {
  static constexpr std::size_t bytes_max = 256 * 1024;  // about 25,000 seats

  SeatPlan plan;
  SeatMarks kinds;
};
[[nodiscard]] std::string encode_hall(const SavedHall& hall);
[[nodiscard]] std::optional<SavedHall> decode_hall(std::string_view bytes);

// It is empty for a seller who has saved nothing.
Task<Venue::State> read_venue(Invocation call, UserId seller);
Task<Venue::State> change_venue(Invocation call, UserId seller, Venue::Command command);
// Stores `bytes` as the file of the hall.
Task<Venue::State> save_hall(Invocation call, UserId seller, Venue::SaveHall save,
                             std::string bytes);

}  // namespace usher
