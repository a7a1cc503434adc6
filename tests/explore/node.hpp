// The simulated node (tests/sim) as a subject. Each run has a process of its own, as a broken
// invariant stops it. This header includes none of the server's, so that the workbook needs none.
#pragma once

#include <cstddef>
#include <exception>
#include <memory>
#include <string>

#include "tests/explore/subject.hpp"

namespace usher::explore {

// Null for an unknown mutation. `processes`: for find().
[[nodiscard]] std::unique_ptr<Subject> node_subject(std::size_t steps, const std::string& mutation,
                                                    unsigned processes);
// The same node while it sells a show (tests/explore/slot/sale.hpp).
[[nodiscard]] std::unique_ptr<Subject> slot_subject(std::size_t steps, const std::string& mutation);

// Both throw this in usher-workbook, which links without_node.cpp in the place of node.cpp.
struct NodeIsMissing : std::exception {};

}  // namespace usher::explore
