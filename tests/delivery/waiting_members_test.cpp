// Which member is served first after a lease has expired.
#include "actors/market/events/delivery/waiting_members.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace usher::waiting_members_test {

constexpr DurationMs ack_wait_ms = 1'000;
constexpr TimeMs expiry = 10'000;
constexpr LeaseId lost{.serial = 1}, done{.serial = 2};

struct Queue {
  LivenessCheck check;
  LivenessCheck::Members members;

  void add(TimeMs at, const Delivery::Next& next) {
    WaitingMember& member = members.emplace_back();
    member.ask.command = next;
    member.since = member.heard_at = at;
    check.note_request(member);
  }
  void add_stream(TimeMs at, const std::vector<LeaseId>& given = {}) {
    add(at, {.given = given, .stream_opened_at = at});
  }
  std::size_t expire() { return check.start(members, {lost}, ack_wait_ms, expiry).size(); }
};

TEST_CASE("a stream that acknowledges comes first, and one whose lease expired comes last") {
  Queue queue;
  queue.add_stream(2);
  queue.add_stream(1, {done});
  queue.add_stream(3, {lost});
  queue.check.note_acknowledged(done);
  CHECK(queue.expire() == 0);
  REQUIRE(queue.check.finish(queue.members, expiry));
  CHECK(queue.members.front().since == 1);
  CHECK(queue.members.back().since == 3);
}

TEST_CASE("a stream that let a lease expire is passed over for a while, unless it is alone") {
  Queue queue;
  queue.add_stream(1, {lost});
  queue.expire();
  const auto is_passed_over = [&](TimeMs now) {
    REQUIRE(queue.check.finish(queue.members, now));
    const auto silent = std::ranges::find(queue.members, 1, &WaitingMember::since);
    return queue.check.passes_over(*silent, queue.members, now);
  };
  CHECK_FALSE(is_passed_over(expiry + ack_wait_ms));
  queue.add_stream(2);
  CHECK(is_passed_over(expiry + LivenessCheck::passed_over_ms - 1));
  CHECK_FALSE(is_passed_over(expiry + LivenessCheck::passed_over_ms));
}

TEST_CASE("a redelivery waits for a client that pauses between polls, but only for one wait") {
  Queue queue;
  queue.add_stream(1);
  queue.add(expiry - 100, {});
  queue.members.pop_back();
  CHECK(queue.expire() == 0);
  CHECK_FALSE(queue.check.finish(queue.members, expiry + 600));
  SUBCASE("it polls again") {
    queue.add(expiry + 700, {});
    REQUIRE(queue.check.finish(queue.members, expiry + 700));
    CHECK(queue.members.front().since == expiry + 700);
  }
  SUBCASE("it does not") { CHECK(queue.check.finish(queue.members, expiry + ack_wait_ms)); }
}

TEST_CASE("an expiry neither dismisses nor delays busy pollers") {
  Queue queue;
  queue.add(expiry - 20, {});
  queue.add(expiry - 10, {});
  CHECK(queue.expire() == 0);
  CHECK(queue.check.finish(queue.members, expiry));
}

}  // namespace usher::waiting_members_test
