// What a node knows of how far its journal lags.
#include "actors/runtime/freshness.hpp"

#include <doctest/doctest.h>

#include <utility>
#include <vector>

namespace freshness_test {

using namespace usher;

namespace {

struct FreshnessSpec {
  bool is_within(DurationMs lag_ms, DurationMs now_ms) {
    return freshness.is_within(lag_ms, now_ms,
                               [this](auto done) { rounds.push_back(std::move(done)); });
  }

  Freshness freshness;
  std::vector<std::function<void(bool)>> rounds;
};

}  // namespace

TEST_CASE("a round counts from its beginning, and only when it has ended well") {
  FreshnessSpec spec;
  CHECK_FALSE(spec.is_within(100, 0));
  REQUIRE(spec.rounds.size() == 1);
  CHECK_FALSE(spec.is_within(100, 30));
  SUBCASE("well") {
    spec.rounds[0](true);
    CHECK(spec.is_within(100, 99));
    CHECK_FALSE(spec.is_within(100, 100));
    CHECK_FALSE(spec.is_within(0, 0));
  }
  SUBCASE("cut off from the others") {
    spec.rounds[0](false);
    CHECK_FALSE(spec.is_within(100, 31));
  }
}

TEST_CASE("behind a part of a copy no lag is known, until a round has ended that began since") {
  FreshnessSpec spec;
  (void)spec.is_within(100, 0);
  spec.rounds[0](true);
  CHECK(spec.freshness.lag_ms(70) == 70);
  (void)spec.is_within(100, 70);
  spec.freshness.doubt(80);
  spec.rounds[1](true);
  CHECK_FALSE(spec.freshness.lag_ms(90));
  (void)spec.is_within(100, 200);
  spec.rounds[2](true);
  CHECK(spec.freshness.lag_ms(210) == 10);
}

TEST_CASE("however many ask, there are few rounds, and those who keep asking are never refused") {
  FreshnessSpec spec;
  constexpr DurationMs second = 1'000;
  for (DurationMs now = 0; now < second; ++now) {
    CHECK(spec.is_within(100, now) == (now > 0));
    spec.rounds.back()(true);
  }
  CHECK(spec.rounds.size() == second / 50);
}

}  // namespace freshness_test
