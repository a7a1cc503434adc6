// The limits on declined cards.
#include "actors/market/sales/decline_guard.hpp"

#include <doctest/doctest.h>

namespace decline_guard_test {

using namespace usher;
using Outcome = DeclineGuard::Outcome;

namespace {

struct TwoNodes {
  const DeclineLimits limits{2, 3, 60'000, 10};
  TimeMs now = 1'000'000;
  std::uint64_t drawn = 0;
  DeclineGuard other{limits, {}};
  DeclineGuard guard{limits, [this](const std::string& news) { other.hear(news, now); }};

  PaymentId next() { return PaymentId::mint(now, 0, ++drawn); }
  // The seconds to wait; 0 if the card was tried.
  int try_card(const std::string& buyer, const std::string& address,
               const char* code = "card_declined") {
    const auto id = next();
    if (const auto wait_s = guard.begin_attempt(id, {buyer}, address, now)) return *wait_s;
    guard.end_attempt(id, Outcome::unknown, now);
    for (int repeat = 0; repeat < 2; ++repeat) guard.count(id, {buyer}, code, now);
    return 0;
  }
};

}  // namespace

TEST_CASE_FIXTURE(TwoNodes, "a buyer waits until their oldest decline leaves the window") {
  CHECK(try_card("bob", "a") == 0);
  now += 10'000;
  CHECK(try_card("bob", "b") == 0);
  CHECK(try_card("bob", "c") == 50);
  now += 50'000;
  CHECK(try_card("bob", "c") == 0);
  CHECK(try_card("bob", "c") == 10);
}

TEST_CASE_FIXTURE(TwoNodes, "an address is limited across buyers and nodes") {
  for (const char* buyer : {"1", "2", "3"}) CHECK(try_card(buyer, "a") == 0);
  CHECK(try_card("4", "a") == 60);
  CHECK(other.begin_attempt(next(), {"4"}, "a", now) == 60);
  CHECK(try_card("4", "b") == 0);
}

TEST_CASE_FIXTURE(TwoNodes, "a failure of the shop or the gateway does not count") {
  for (int i = 0; i < 5; ++i) CHECK(try_card("bob", "a", "payment_unavailable") == 0);
}

TEST_CASE_FIXTURE(TwoNodes, "after a decline, parallel attempts cannot exceed the limit") {
  try_card("bob", "a");
  CHECK_FALSE(guard.begin_attempt(next(), {"bob"}, "a", now));
  CHECK(try_card("bob", "a") == 1);
}

TEST_CASE_FIXTURE(TwoNodes, "the oldest declines are forgotten when the table is full") {
  for (int i = 0; i < 2; ++i) try_card("bob", "a");
  for (int i = 0; i < 9; ++i) try_card(std::to_string(i), std::to_string(i));
  CHECK(try_card("bob", "a") == 0);
}

TEST_CASE_FIXTURE(TwoNodes, "an open challenge counts until it is settled or leaves the window") {
  const auto challenge = [&](const char* buyer) {
    const auto id = next();
    REQUIRE_FALSE(guard.begin_attempt(id, {buyer}, "a", now));
    guard.end_attempt(id, Outcome::challenged, now);
    return id;
  };
  const auto first = challenge("bob");
  challenge("bob");
  CHECK(try_card("bob", "b") == 1);
  challenge("eve");
  CHECK(try_card("ada", "a") == 1);
  SUBCASE("paid") { guard.settle(first); }
  SUBCASE("old") { now += 60'000; }
  CHECK(try_card("bob", "a") == 0);
}

TEST_CASE_FIXTURE(TwoNodes, "after a decline, an address's parallel attempts count") {
  try_card("1", "a");
  for (const char* buyer : {"2", "3"}) CHECK_FALSE(guard.begin_attempt(next(), {buyer}, "a", now));
  CHECK(try_card("4", "a") == 1);
}

}  // namespace decline_guard_test
