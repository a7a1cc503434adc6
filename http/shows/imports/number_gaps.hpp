// Finds neighbours whose numbers suggest an aisle between them, as in 12, 13, 21, 22. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "actors/market/shows/seating/seat_plan.hpp"

namespace usher::http {

// Each gap is identified by the seat after it. The result is sorted. Positions are better evidence
// than numbers, so with them a gap counts only if the row lacks the numbers in between.
[[nodiscard]] std::vector<SeatIndex> find_number_gaps(const SeatPlan& plan, bool has_positions);

// The gaps at which the seller wants an aisle.
struct AisleChoice {
  static constexpr std::size_t listed_max = 200;

  bool is_all = false;
  std::vector<SeatIndex> gaps = {};  // sorted
};

// "all", or a list such as "3,9", which may be empty.
[[nodiscard]] std::optional<AisleChoice> read_aisle_choice(std::string_view text);

}  // namespace usher::http
