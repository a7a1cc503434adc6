// A shard is down once it has lacked a leader for a while in which others had one.
#include "actors/runtime/placement/outage_watch.hpp"

#include <doctest/doctest.h>

namespace outage_watch_test {

using Flags = std::vector<bool>;
constexpr usher::DurationMs wait_ms = 3'000;

TEST_CASE("an election is no outage, and an outage ends with the next leader") {
  usher::OutageWatch watch;
  CHECK(watch.look({true, false}, wait_ms, 0) == Flags{false, false});
  CHECK(watch.look({true, false}, wait_ms, 2'999) == Flags{false, false});
  CHECK(watch.look({true, false}, wait_ms, 3'000) == Flags{false, true});
  CHECK(watch.look({true, true}, wait_ms, 3'001) == Flags{false, false});
  CHECK(watch.look({true, false}, wait_ms, 3'002) == Flags{false, false});
}

TEST_CASE("the time without any leader does not count") {
  usher::OutageWatch watch;
  CHECK(watch.look({false, false}, wait_ms, 0) == Flags{false, false});
  CHECK(watch.look({false, false}, wait_ms, 60'000) == Flags{false, false});
  CHECK(watch.look({true, false}, wait_ms, 60'001) == Flags{false, false});
  CHECK(watch.look({true, false}, wait_ms, 63'001) == Flags{false, true});
}

}  // namespace outage_watch_test
