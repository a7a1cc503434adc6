#include "actors/runtime/entities/recent_clears.hpp"

#include <doctest/doctest.h>

namespace recent_clears_test {

using namespace usher;

TEST_CASE("a reminder is in doubt only if a later commit has cleared it, or has been forgotten") {
  const ReminderKey cleared{1'000, "order", 1}, other{1'000, "order", 2};
  RecentClears clears;
  clears.add(cleared, 10);
  CHECK(clears.may_be_cleared_after(cleared, 9));
  CHECK_FALSE(clears.may_be_cleared_after(cleared, 10));
  for (Offset more = 1; more < RecentClears::clears_max; ++more) clears.add(cleared, 10 + more);
  CHECK_FALSE(clears.may_be_cleared_after(other, 9));
  clears.add(cleared, 10 + RecentClears::clears_max);
  CHECK(clears.may_be_cleared_after(other, 9));
  CHECK_FALSE(clears.may_be_cleared_after(other, 10));
}

}  // namespace recent_clears_test
