// A show together with its free places, as its page needs them.
#pragma once

#include <optional>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/market.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct ShowOnSale {
  Seen<Show> show;
  std::optional<Availability> availability;  // nullopt if it was never published, or on a failure
  std::optional<Failure> failure;            // why the free places could not be read
};

// One request to the show's leader. It checks no permission.
Task<ShowOnSale> show_on_sale(Invocation call, ShowId id, bool with_seats = false);

void define_show_calls(LeaderCalls& calls);

}  // namespace usher
