// The hall of the seated on-sale, and the check that every party has all of its seats or none.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "bench/lab/record.hpp"
#include "bench/lab/workload.hpp"

namespace usher::lab {

// Tickets are numbered row by row. The last row may be shorter.
inline constexpr std::size_t seats_per_row = 20;

// Returns the first fault. No seat may be left unpaid, and each order that has paid must own
// exactly the seats that it wanted, side by side in one row.
[[nodiscard]] std::optional<std::string> fault_of_seating(const std::vector<Plan>& plans,
                                                          const Evidence& evidence);

}  // namespace usher::lab
