// The refusal that both the buyer's home and a show's allocator give for orders.unpaid_places_max.
#pragma once

#include <cstdint>

#include "actors/market/core/answers.hpp"

namespace usher {

// `held` is what the buyer could pay or cancel to make room.
[[nodiscard]] inline std::unexpected<Refusal> too_many_unpaid(std::uint64_t limit,
                                                              std::uint64_t held) {
  return rejected_as(Rejection::too_many_unpaid_places,
                     held == 0 ? phrase("You can hold at most {0} unpaid tickets at a time", limit)
                               : phrase("You can hold at most {0} unpaid tickets at a time, and "
                                        "you hold {1}. Pay or cancel an order first",
                                        limit, held));
}

}  // namespace usher
