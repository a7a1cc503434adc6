// How long appends gather for a leader's next turn.
#include "actors/runtime/replication/gathering.hpp"

#include <doctest/doctest.h>

namespace usher::gathering_test {
namespace {

constexpr std::int64_t now = 7'000'000;

TEST_CASE("given a turn of few that has ended, then nobody waits for them") {
  Gathering gathering;
  gathering.end_turn(now, {now - 2'000, Gathering::many - 1}, 1);
  CHECK(gathering.ends(1, std::nullopt) <= now);
}

TEST_CASE("given a turn of many, then the next waits until most are back, or as long as it took") {
  Gathering gathering;
  gathering.end_turn(now, {now - 2'000, 32}, 10);
  CHECK(gathering.ends(10 + 27, std::nullopt) == now + 2'000);
  CHECK(gathering.ends(10 + 28, std::nullopt) <= now);
}

TEST_CASE("given a turn of many that took a second, then the next waits only for a moment") {
  Gathering gathering;
  gathering.end_turn(now, {now - 1'000'000, 32}, 0);
  CHECK(gathering.ends(1, std::nullopt) == now + Gathering::wait_us_max);
}

// Busy nodes were taken for far ones, and got four times as many turns just then.
TEST_CASE("given slow turns and quick pings, then the others are near, for a while") {
  Gathering gathering;
  gathering.end_turn(now, {now - 15'000, 1}, 0);
  CHECK(gathering.ends(1, now) == now + Gathering::wait_us_max);
  gathering.note_answer(now, 300);
  CHECK(gathering.ends(1, now) == now + Gathering::near_wait_us_max);
  const std::int64_t later = now + Gathering::near_for_us;
  CHECK(gathering.ends(1, later) == later + Gathering::wait_us_max);
}

}  // namespace
}  // namespace usher::gathering_test
