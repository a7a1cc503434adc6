// webhook_pace: who answers quickly is called by several at a time, and who says nothing ever more
// seldom. (Over a whole node: webhook_test.)
#include "actors/market/events/delivery/webhook_pace.hpp"

#include <doctest/doctest.h>

namespace webhook_pace_test {

using namespace usher;

namespace {

constexpr std::size_t at_once = 4;
const WebhookOutcome done{200}, silence{0};

struct Called {
  // One attempt, from its beginning to its end.
  bool call(const WebhookOutcome& outcome, DurationMs took_ms) {
    pace.begin();
    const TimeMs began = now;
    now += took_ms;
    return pace.end(outcome, began, now, /*random=*/0);
  }
  [[nodiscard]] std::size_t room() const { return pace.room(at_once, now); }
  WebhookPace pace;
  TimeMs now = 1'000'000;
};

}  // namespace

TEST_CASE("a server is called by one at a time until it has answered quickly") {
  Called server;
  CHECK(server.room() == 1);
  server.pace.begin();
  CHECK(server.room() == 0);
  CHECK_FALSE(server.pace.end(done, server.now, server.now + 100, 0));
  CHECK(server.room() == at_once);
  CHECK_FALSE(server.call(done, 8'000));
  CHECK(server.room() == 1);
}

TEST_CASE("a server that says nothing rests for longer each time, and is quick again at once") {
  Called server;
  CHECK_FALSE(server.call(done, 100));
  for (const DurationMs pause : {1'000, 30'000, 120'000, 120'000}) {
    CAPTURE(pause);
    CHECK(server.call(silence, 10'000));
    CHECK(server.pace.rests_until() == server.now + pause);
    CHECK(server.room() == 0);
    server.now += pause;
    CHECK(server.room() == 1);
  }
  CHECK_FALSE(server.call(done, 100));
  CHECK(server.room() == at_once);
  CHECK(server.call(silence, 10'000));
  CHECK(server.pace.rests_until() == server.now + 1'000);
}

TEST_CASE("attempts that were under way together are one silence") {
  Called server;
  CHECK_FALSE(server.call(done, 100));
  for (int i = 0; i < 3; ++i) server.pace.begin();
  const TimeMs began = server.now, over = began + 10'000;
  CHECK(server.pace.end(silence, began, over, 0));
  CHECK_FALSE(server.pace.end(silence, began, over, 0));
  CHECK_FALSE(server.pace.end(silence, began, over, 0));
  CHECK(server.pace.rests_until() == over + 1'000);
}

TEST_CASE("what a server wishes is kept, and another server starts afresh") {
  Called server;
  CHECK_FALSE(server.call({429, 60'000}, 100));
  CHECK(server.room() == 0);
  CHECK(server.pace.room(at_once, server.now + 60'000) == at_once);
  server.pace.move();
  CHECK(server.room() > 0);
  server.pace.begin();
  server.pace.end_in_vain(server.now);
  CHECK(server.room() == 0);
  CHECK(server.pace.room(at_once, server.now + 1'000) > 0);
}

}  // namespace webhook_pace_test
