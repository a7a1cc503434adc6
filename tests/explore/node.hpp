// The simulated node (tests/sim) as a subject. Each run has a process of its own, as a broken
// invariant stops it.
#pragma once

#include <memory>

#include "tests/explore/subject.hpp"
#include "tests/sim/simulation.hpp"

namespace usher::explore {

// `plan`: all but the seed and who has the next turn. `processes`: for find().
[[nodiscard]] std::unique_ptr<Subject> node_subject(sim::Plan plan, unsigned processes);
// The same node while it sells a show (tests/explore/slot/sale.hpp).
[[nodiscard]] std::unique_ptr<Subject> slot_subject(sim::Plan plan);

}  // namespace usher::explore
