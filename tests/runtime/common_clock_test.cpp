// common_clock: the time that nodes share, and that of one whose others have left.
#include "actors/runtime/common_clock.hpp"

#include <doctest/doctest.h>

namespace common_clock_test {

using namespace usher;

namespace {

constexpr std::int64_t hour = 3'600'000'000;

struct SetClock final : Clock {
  [[nodiscard]] std::int64_t now_us() const override { return us; }
  std::int64_t us = 1'000 * hour;
};

}  // namespace

TEST_CASE("given three nodes, then the clock in the middle is the time") {
  SetClock own;
  CommonClock clock{own, [] { return std::int64_t{7}; }};
  clock.hear(2, own.us + 2 * hour);
  clock.hear(3, own.us + hour);
  CHECK(clock.now_us() == own.us + hour);
  own.us += 5 * hour;  // somebody sets it
  clock.hear(3, 1'001 * hour);
  CHECK(clock.now_us() == 1'002 * hour);
}

// While the third node was away: holds began an hour ago, and ended when that one was back.
TEST_CASE("given two nodes, then the clock that is behind counts, unless the shop is past that") {
  SetClock own;
  CommonClock clock{own, [] { return std::int64_t{7}; }};
  clock.was_at(own.us - hour);
  clock.hear(2, own.us + hour);
  CHECK(clock.now_us() == own.us);
  own.us -= 2 * hour;
  clock.hear(2, 1'001 * hour);
  CHECK(clock.now_us() == 1'001 * hour);
  clock.hear(2, own.us + 1);  // then what the journal says was wrong
  CHECK(clock.now_us() == own.us);
}

TEST_CASE("a clock that was found to be behind stays so, also when it has passed the journal") {
  SetClock own;
  std::int64_t steady_us = 0;
  CommonClock clock{own, [&] { return steady_us; }};
  clock.was_at(own.us + hour - 1);
  for (; steady_us < 3 * hour; steady_us += hour / 10, own.us += hour / 10) {
    clock.hear(2, own.us + hour);
    CHECK(clock.now_us() == own.us + hour);
  }
}

// A node alone was joined by one whose clock was an hour behind: holds began an hour ago.
TEST_CASE("given records that have come since the start, then a clock far behind them is wrong") {
  SetClock own;
  CommonClock clock{own, [] { return std::int64_t{7}; }};
  clock.has_come_to(own.us);
  clock.hear(2, own.us - CommonClock::word_late_us_max);
  CHECK(clock.now_us() == own.us - CommonClock::word_late_us_max);
  clock.hear(2, own.us - hour);
  CHECK(clock.now_us() == own.us);
}

// It had begun with a wrong clock, and kept that for as long as it ran.
TEST_CASE("given all others have left, then a clock that is put right is the time") {
  SetClock own;
  CommonClock clock{own, [] { return std::int64_t{7}; }};
  own.us += hour;
  CHECK(clock.now_us() == own.us);
  clock.hear(2, own.us - hour);
  CHECK(clock.now_us() == own.us - hour);
  clock.forget(2);
  own.us += hour;
  CHECK(clock.now_us() == own.us);
}

}  // namespace common_clock_test
