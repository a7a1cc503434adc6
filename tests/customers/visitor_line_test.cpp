#include "actors/market/shows/waiting_room/visitor_line.hpp"

#include <doctest/doctest.h>

#include <array>
#include <map>
#include <random>

namespace visitor_line_test {

using namespace usher;
using Action = WaitingRoom::Action;
using Stage = WaitingRoom::Stage;

struct Room {
  VisitorLine line{0};
  WaitingRoom::Rules rules{
      .shoppers_max = 2, .per_second = 100, .grace_ms = 20'000, .admission_ms = 600'000};
  TimeMs now = 1'000'000;
  bool is_backlogged = false;

  WaitingRoom::State visit(std::uint64_t visitor, Action action = Action::join,
                           std::optional<WaitingRoom::Place> token = {}) {
    return line.visit({action, visitor, token, rules}, now, is_backlogged).value();
  }
  bool admits(std::uint64_t visitor) { return visit(visitor, Action::check).place.may_order(); }
  WaitingRoom::State counts() { return visit(0, Action::check); }
};

struct PooledRoom : Room {
  static constexpr WaitingRoom::Pool network{1, true}, mailbox{2, false};

  PooledRoom() { rules.shoppers_max = 8; }
  WaitingRoom::State from(WaitingRoom::Pool pool, std::uint64_t visitor,
                          Action action = Action::join) {
    ++now;
    return line.visit({action, visitor, {}, rules, pool}, now, is_backlogged).value();
  }
};

TEST_CASE("a network has a quarter of the turns, and its others follow in order") {
  PooledRoom room;
  for (std::uint64_t visitor = 1; visitor <= 100; ++visitor)
    CHECK(room.from(room.network, visitor).is_on_standby.has_value() == (visitor > 2));
  CHECK(room.from({7, true}, 101).place.may_order());
  room.from(room.network, 1, Action::finish);
  CHECK(room.admits(3));
  CHECK_FALSE(room.admits(4));
}

TEST_CASE("a mailbox takes one visitor off standby at a time") {
  PooledRoom room;
  for (std::uint64_t visitor = 1; visitor <= 4; ++visitor) room.from(room.network, visitor);
  CHECK(room.from(room.mailbox, 3, Action::check).place.may_order());
  CHECK(room.from(room.mailbox, 4, Action::check).is_on_standby);
}

TEST_CASE("a network cannot fill the room's memory") {
  PooledRoom room;
  room.rules.grace_ms = 3'600'000;
  for (std::uint64_t visitor = 1; visitor <= VisitorLine::pool_visitors_max; ++visitor)
    room.from(room.network, visitor);
  CHECK(room.from(room.network, 1'000'000).place.stage == Stage::outside);
  CHECK(room.from(room.mailbox, 1'000'000).place.may_order());
}

TEST_CASE("under any visits no pool exceeds its share, and the room ends up empty") {
  for (unsigned seed = 0; seed < 20; ++seed) {
    std::mt19937 dice{seed};
    PooledRoom room;
    for (int step = 0; step < 2'000; ++step) {
      room.now += static_cast<DurationMs>(dice() % 500);
      const std::uint64_t visitor = 1 + dice() % 40;
      const std::array actions{Action::join, Action::check, Action::finish, Action::leave};
      const auto seen =
          room.from(dice() % 4 == 0 ? room.mailbox : room.network, visitor, actions.at(dice() % 4));
      REQUIRE(seen.waiting + seen.shopping <= 3);
    }
    room.now += 86'400'000;
    CHECK(room.counts().waiting + room.counts().shopping == 0);
    CHECK(room.from(room.network, 99).place.may_order());
  }
}

TEST_CASE("visitors who have left block nobody after the grace time") {
  Room room;
  for (std::uint64_t visitor = 1; visitor <= 6; ++visitor, room.now += 10) room.visit(visitor);
  room.now += 15'000;  // 3 and 4 have closed their tabs
  CHECK(room.visit(6).position == 4);
  CHECK(room.visit(5).position == 3);
  room.visit(1, Action::finish);
  room.visit(2, Action::finish);
  room.now = 1'000'020 + VisitorLine::poll_ms_min + room.rules.grace_ms - 1;
  CHECK_FALSE(room.admits(5));
  room.now += 1;
  CHECK_FALSE(room.admits(6));
  CHECK(room.admits(5));
  room.now += 10;
  CHECK(room.admits(6));
  room.visit(5, Action::finish);
  room.visit(6, Action::leave);
  CHECK(room.counts().waiting + room.counts().shopping == 0);
}

TEST_CASE("early visitors are ordered by lot and later ones by arrival") {
  Room room;
  room.rules.opens_at = room.now + 1'000;
  for (const unsigned lot : {90U, 50U, 70U, 60U}) CHECK(room.visit(lot).position == 0);
  room.visit(90, Action::leave);
  room.visit(90);  // draws the same lot
  CHECK(room.counts().shopping == 0);
  room.now = room.rules.opens_at;
  CHECK(room.visit(2).position == 3);
  CHECK(room.visit(1).position == 4);
  CHECK(room.admits(50));
  CHECK(room.admits(60));
  CHECK(room.visit(90).position == 2);
}

TEST_CASE("admissions keep the pace and pause during a backlog") {
  Room room;
  room.rules.shoppers_max = 1'000;
  room.rules.per_second = 10;
  for (std::uint64_t visitor = 1; visitor <= 100; ++visitor) room.visit(visitor);
  CHECK(room.counts().shopping == 10);
  CHECK(room.visit(100).wait_ms == 9'000);
  room.now += 500;
  CHECK(room.counts().shopping == 15);
  room.is_backlogged = true;
  room.now += 5'000;
  CHECK(room.counts().shopping == 15);
}

TEST_CASE("an old token does not renew an expired admission") {
  Room room;
  room.rules.shoppers_max = 1;
  room.rules.admission_ms = 5'000;
  room.visit(1);
  const auto token = room.visit(2).place;
  room.visit(3);
  room.visit(4);
  room.visit(1, Action::leave);
  room.now += 4'999;
  CHECK(room.admits(2));
  room.now += 1;
  CHECK_FALSE(room.admits(2));
  CHECK(room.visit(2, Action::join, token).position == 2);
}

TEST_CASE("a full room refuses newcomers until absent visitors are forgotten") {
  Room room{VisitorLine{0, 1}};
  room.visit(1);
  CHECK_FALSE(room.line.visit({Action::join, 2, {}, room.rules}, room.now, false));
  room.now += 2 * WaitingRoom::place_kept_ms;
  CHECK(room.visit(2).place.may_order());
}

TEST_CASE("under random visits the room is never over capacity and never idle with a line") {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    std::mt19937 random{seed};
    Room room;
    std::map<std::uint64_t, std::optional<WaitingRoom::Place>> tokens;
    for (int step = 0; step < 500; ++step) {
      room.now += 20 + static_cast<DurationMs>(random() % 4'000);
      const std::uint64_t visitor = 1 + random() % 12;
      const auto reply =
          room.visit(visitor, static_cast<Action>(1 + random() % 4), tokens[visitor]);
      if (reply.place.stage != Stage::outside) tokens[visitor] = reply.place;
      REQUIRE(reply.shopping <= room.rules.shoppers_max);
      REQUIRE((reply.waiting == 0 || reply.shopping == room.rules.shoppers_max));
    }
  }
}

}  // namespace visitor_line_test
