// Copies leave as fast as this node's clients can bear.
#include "actors/runtime/replication/copy_pace.hpp"

#include <doctest/doctest.h>

namespace copy_pace_test {

using namespace usher;

namespace {

constexpr CopyPaceOptions options;

// A second in which a hundred appends take so long each.
void pass_second(CopyPace& pace, std::int64_t append_us, bool gives) {
  for (int i = 0; i < 100; ++i) pace.took(append_us);
  for (std::uint64_t tick = 0; tick < options.window; ++tick) {
    if (gives && pace.may_give()) pace.gave(1);
    pace.tick();
  }
}

}  // namespace

TEST_CASE("given clients that wait no longer than before, then copies go as fast as they may") {
  CopyPace pace;
  for (int second = 0; second < 5; ++second) pass_second(pace, 20'000, false);
  CHECK(pace.bytes_per_tick() == options.bytes_first);
  for (int second = 0; second < 60; ++second) pass_second(pace, 20'000, true);
  CHECK(pace.bytes_per_tick() == options.bytes_max);
}

TEST_CASE("given clients that wait twice as long, then copies go slowly, but go on") {
  CopyPace pace;
  for (int second = 0; second < 5; ++second) pass_second(pace, 20'000, false);
  pass_second(pace, 40'000, true);
  CHECK(pace.bytes_per_tick() == options.bytes_first / 2);
  for (int second = 0; second < 60; ++second) pass_second(pace, 40'000, true);
  CHECK(pace.bytes_per_tick() == options.bytes_min);
  for (int second = 0; second < 60; ++second) pass_second(pace, 20'000, true);
  CHECK(pace.bytes_per_tick() == options.bytes_max);
}

TEST_CASE("one append in a hundred may take longer") {
  CopyPace pace;
  pass_second(pace, 20'000, false);
  pace.took(1'000'000);
  pass_second(pace, 20'000, true);
  CHECK(pace.bytes_per_tick() > options.bytes_first);
  for (int i = 0; i < 2; ++i) pace.took(1'000'000);
  const auto before = pace.bytes_per_tick();
  pass_second(pace, 20'000, true);
  CHECK(pace.bytes_per_tick() == before / 2);
}

// Short of processors, all appends took twice as long. The slowest did not, and copies went on.
TEST_CASE("given most clients wait twice as long, though the slowest do not, then copies slow") {
  CopyPace pace;
  const auto pass_with_slow_ones = [&](std::int64_t usual_us, bool gives) {
    for (int i = 0; i < 5; ++i) pace.took(20'000);
    pass_second(pace, usual_us, gives);
  };
  pass_with_slow_ones(5'000, false);
  pass_with_slow_ones(5'000, true);
  CHECK(pace.bytes_per_tick() > options.bytes_first);
  for (int second = 0; second < 2; ++second) pass_with_slow_ones(10'000, true);
  CHECK(pace.bytes_per_tick() == options.bytes_min);
}

TEST_CASE("a piece has what a tick allows, but is never tiny") {
  CopyPace pace;
  CHECK(pace.piece_bytes() == options.bytes_first);
  for (std::uint64_t tick = 0; tick < options.window; ++tick) pace.tick(1, 64);
  CHECK(pace.piece_bytes() == options.piece_bytes_min);
}

TEST_CASE("what a large piece has beyond the credit, the next ones wait for") {
  CopyPace pace;
  pace.gave(static_cast<std::size_t>(3 * options.bytes_first));
  pace.tick();
  CHECK_FALSE(pace.may_give());
  pace.tick();
  CHECK_FALSE(pace.may_give());
  pace.tick();
  CHECK(pace.may_give());
}

TEST_CASE("given three nodes that lead a third each, then together they go as slowly as one") {
  CopyPace pace;
  pass_second(pace, 20'000, false);
  for (std::uint64_t tick = 0; tick < 10 * options.window; ++tick) {
    pace.took(40'000);
    pace.gave(1);
    pace.tick(20, 60);
  }
  CHECK(pace.bytes_per_tick() == options.bytes_min / 3);
}

TEST_CASE("given three nodes that lead a third each, then together they begin as fast as one") {
  CopyPace pace;
  for (std::uint64_t tick = 0; tick < options.window; ++tick) pace.tick(20, 60);
  CHECK(pace.bytes_per_tick() == options.bytes_first / 3);
}

// Clients waited for seconds, and copies went ever faster.
TEST_CASE(
    "given seconds in which other nodes give their copies, then these are not what is usual") {
  CopyPace pace;
  for (int second = 0; second < 5; ++second) pass_second(pace, 20'000, false);
  for (int second = 0; second < 60; ++second) pass_second(pace, 60'000, second % 10 == 0);
  CHECK(pace.bytes_per_tick() == options.bytes_min);
}

TEST_CASE("given some slow seconds before the first copy, then these are not what is usual") {
  CopyPace pace;
  for (int second = 0; second < 5; ++second) pass_second(pace, 20'000, false);
  for (int second = 0; second < 3; ++second) pass_second(pace, 200'000, false);
  for (int second = 0; second < 10; ++second) pass_second(pace, 80'000, true);
  CHECK(pace.bytes_per_tick() == options.bytes_min);
}

TEST_CASE("given clients that wait somewhat longer, then copies go no faster and no slower") {
  CopyPace pace;
  pass_second(pace, 20'000, false);
  for (int second = 0; second < 10; ++second) pass_second(pace, 27'000, true);
  CHECK(pace.bytes_per_tick() == options.bytes_first);
}

TEST_CASE("given copies that went fast in a quiet night, then those of the next day begin slowly") {
  CopyPace pace;
  for (std::uint64_t tick = 0; tick < 4 * options.window; ++tick) {
    pace.gave(1);
    pace.tick();
  }
  REQUIRE(pace.bytes_per_tick() == options.bytes_max);
  for (int second = 0; second < 60; ++second) pass_second(pace, 20'000, false);
  CHECK(pace.bytes_per_tick() == options.bytes_first);
}

TEST_CASE("given a node that leads one busy shard, then its copy goes faster than it grows") {
  constexpr int appends = 1'000;  // a second
  CopyPace pace;
  for (int second = 0; second < 60; ++second) {
    for (int i = 0; i < appends; ++i) pace.took(second < 5 ? 20'000 : 80'000);
    if (second >= 5) pace.gave(1);
    for (std::uint64_t tick = 0; tick < options.window; ++tick) pace.tick(1, 64);
  }
  CHECK(pace.bytes_per_tick() * std::int64_t{options.window} == appends * options.append_bytes);
}

}  // namespace copy_pace_test
