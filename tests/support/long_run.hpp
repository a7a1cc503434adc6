// Seed and repeat counts that differ between `./dev test` and `./dev test --long`.
#pragma once

#include <cstdlib>

namespace usher::testing {

// `full` if USHER_TEST_LONG is set, otherwise `quick`. Builds with sanitizers are about ten times
// slower and always use `quick`.
template <class Count>
[[nodiscard]] Count quick_or_long(Count quick, [[maybe_unused]] Count full) {
#ifdef __SANITIZE_ADDRESS__
  return quick;
#else
  return std::getenv("USHER_TEST_LONG") != nullptr ? full : quick;
#endif
}

}  // namespace usher::testing
