// The switch of the bugs that seeded_bugs.cmake puts into a copy of the product's rules.
#pragma once

#include <string_view>

namespace usher::sim::shop {

inline std::string_view seeded_bug;  // empty: the rules are the product's

}  // namespace usher::sim::shop
