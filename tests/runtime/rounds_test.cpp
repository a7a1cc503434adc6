// rounds: what is read is as new as the question, however long the way to the others is.
#include "actors/runtime/replication/rounds.hpp"

#include <doctest/doctest.h>

#include <variant>

#include "consensus/operations.hpp"

namespace rounds_test {

using namespace usher;

namespace {

constexpr Rounds::Ticket ticket = 7;
constexpr Epoch epoch = 3;

// One shard, of node 1 of two.
struct Spec {
  // What the core is asked; passed time asks again.
  std::string ask() {
    consensus::Operations operations;
    rounds.ask(operations);
    return std::string{operations.bytes()};
  }
  void pass(int ticks) {
    for (; ticks > 0; --ticks) rounds.tick();
  }
  std::uint64_t number_asked() {
    const auto letters = rounds.take_letters();
    REQUIRE(letters.size() == 1);
    return std::get<RoundAsk>(letters[0].frame).number;
  }

  Rounds rounds{1, {.self = 1, .nodes = 2}};
};

constexpr int longer_than_patience = 8;

}  // namespace

TEST_CASE("given another node answers after it was asked again, then its first answer counts") {
  Spec spec;
  spec.rounds.on_applied(0, 5);
  spec.rounds.read_all(ticket);
  (void)spec.ask();
  const auto first = spec.number_asked();
  spec.pass(longer_than_patience);
  REQUIRE(spec.rounds.take_letters().size() == 1);
  spec.rounds.hear(2, RoundAnswer{first, {{0, 5}}});
  const auto done = spec.rounds.take_done();
  REQUIRE(done.size() == 1);
  CHECK(done[0].ticket == ticket);
  CHECK(done[0].is_fresh);
}

TEST_CASE("given a majority answers after it was asked again, then its first answer counts") {
  Spec spec;
  spec.rounds.on_lead(0, epoch);
  spec.rounds.on_applied(0, 5);
  spec.rounds.read(0, epoch, ticket);
  const std::string first = spec.ask();
  REQUIRE_FALSE(first.empty());
  CHECK(spec.ask().empty());
  spec.pass(longer_than_patience);
  CHECK(spec.ask() == first);
  spec.rounds.on_index(0, /*round=*/1, 5);
  const auto done = spec.rounds.take_done();
  REQUIRE(done.size() == 1);
  CHECK(done[0].is_fresh);
}

// Its reader waited for a lead that was over, and with him whoever had asked for the ticket.
TEST_CASE(
    "given what was read is not applied yet, when the lead is lost, then its reader is told") {
  Spec spec;
  spec.rounds.on_lead(0, epoch);
  spec.rounds.read(0, epoch, ticket);
  (void)spec.ask();
  spec.rounds.on_index(0, /*round=*/1, 5);
  CHECK(spec.rounds.take_done().empty());
  spec.rounds.on_lead(0, 0);
  const auto done = spec.rounds.take_done();
  REQUIRE(done.size() == 1);
  CHECK(done[0].ticket == ticket);
  CHECK_FALSE(done[0].is_fresh);
}

TEST_CASE("given a shard that nobody leads, then who reads them all is told in time") {
  Spec spec;
  spec.rounds.read_all(ticket);
  (void)spec.ask();
  const auto patience = static_cast<int>(RoundOptions{}.ticks_max);
  spec.pass(patience);
  CHECK(spec.rounds.take_done().empty());
  spec.pass(1);
  const auto done = spec.rounds.take_done();
  REQUIRE(done.size() == 1);
  CHECK_FALSE(done[0].is_fresh);
}

TEST_CASE("given a round of all shards that is in vain, then who comes behind waits no longer") {
  Spec spec;
  const auto patience = static_cast<int>(RoundOptions{}.ticks_max);
  spec.rounds.read_all(ticket);
  (void)spec.ask();
  spec.pass(1);
  spec.rounds.read_all(ticket + 1);
  spec.pass(patience);
  REQUIRE(spec.rounds.take_done().size() == 1);
  (void)spec.ask();
  spec.pass(1);
  CHECK(spec.rounds.take_done().size() == 1);
}

TEST_CASE("given a node that is cut off, then who reads all shards is told sooner") {
  Spec spec;
  spec.rounds.read_all(ticket);
  (void)spec.ask();
  spec.pass(static_cast<int>(RoundOptions{}.ticks_cut_off));
  CHECK(spec.rounds.take_done().empty());
  spec.rounds.tick(/*is_cut_off=*/true);
  CHECK(spec.rounds.take_done().size() == 1);
}

// He waited for as long as the disk did, whatever his deadline was.
TEST_CASE("given a lead in which nothing gets on, then its reader is told in time") {
  Spec spec;
  spec.rounds.on_lead(0, epoch);
  spec.rounds.read(0, epoch, ticket);
  (void)spec.ask();
  SUBCASE("no majority answers") {}
  SUBCASE("what was read is not applied") { spec.rounds.on_index(0, /*round=*/1, 5); }
  spec.pass(static_cast<int>(RoundOptions{}.ticks_max));
  CHECK(spec.rounds.take_done().empty());
  spec.pass(1);
  const auto done = spec.rounds.take_done();
  REQUIRE(done.size() == 1);
  CHECK_FALSE(done[0].is_fresh);
}

TEST_CASE("a fence asks only the leader of its shard, which confirms only that shard") {
  Rounds reader{4, {.self = 1, .nodes = 3}}, leader{4, {.self = 2, .nodes = 3}};
  for (ShardNumber shard = 0; shard < 4; ++shard) {
    reader.route(shard, 2);
    leader.on_lead(shard, epoch);
  }
  consensus::Operations operations;
  reader.read_all(ticket, {2});
  reader.ask(operations);
  const auto letters = reader.take_letters();
  REQUIRE(letters.size() == 1);
  CHECK(letters[0].to == 2);
  leader.hear(1, std::get<RoundAsk>(parse_frame(encode_frame(letters[0].frame)).value()));
  leader.ask(operations);
  CHECK(leader.begun() == 1);
}

}  // namespace rounds_test
