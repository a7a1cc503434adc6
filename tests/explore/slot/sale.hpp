// The server's own node sells one show through slot transactions (docs/lab/explore.md). Only its
// scheduler, clock and disk are simulated.
#pragma once

#include "tests/sim/simulation.hpp"

namespace usher::explore::slot {

// The plan needs a schedule or a script. Its mutation is one of slot::Mutation.
[[nodiscard]] sim::Outcome simulate_sale(const sim::Plan& plan);

}  // namespace usher::explore::slot
