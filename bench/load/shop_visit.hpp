// The mixed shop load. One operation is one visit: a seller lists a ticket; a buyer opens the list
// or, one time in four, searches; looks at four tickets; orders the new one; and pays.
#pragma once

#include <memory>

#include "bench/load/scenario.hpp"

namespace usher::bench {

[[nodiscard]] std::unique_ptr<Scenario> shop_visits(const World& world);

}  // namespace usher::bench
