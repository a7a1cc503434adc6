// A run as a recorded history (docs/lab/history_format.md), so that other checkers can judge it
// too.
#pragma once

#include <ostream>

#include "bench/lab/checker.hpp"

namespace usher::lab {

// Begins with the birth of each ticket that somebody called, and ends with a look at what is left
// of it. Prices are in cents. A release is a `cancel` whose outcome is known: here the client's
// answer is that of the ticket itself. Aborted calls did nothing and are left out. An order of
// several tickets is an operation on each, of processes of their own: that they were one is lost.
void write_trace(const Evidence& evidence, std::ostream& out);

}  // namespace usher::lab
