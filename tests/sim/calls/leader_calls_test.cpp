// A buyer's use cases run at the leader as one request, and survive its loss at any moment.
#include "actors/market/core/leader_calls.hpp"

#include <doctest/doctest.h>

#include <set>

#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/shows/allocation/show_on_sale.hpp"
#include "actors/market/shows/recent_shows.hpp"
#include "tests/sim/calls/show_cluster.hpp"
#include "tests/sim/shop/seeded_bug.hpp"

namespace leader_calls_test {

using namespace usher;
using namespace usher::sim;

struct Sale : ShowCluster {
  Sale() {
    open();
    pass(2'000);
    leader = &leader_of(shows[0].slot());
    other = &next_to(*leader);
  }

  OrderId place() { return await(order(at(*other), shows[0], 4)).value().id; }
  template <class T>
  std::uint64_t cost(std::atomic<std::uint64_t> Gauges::* counter, Task<T> task) {
    const std::uint64_t before = total(counter);
    REQUIRE(await(std::move(task)));
    return total(counter) - before;
  }
  // Kills the leader after so many turns. nullopt: the answer came before that.
  template <class T>
  std::optional<Answered<T>> with_crash_after(std::size_t turns, Task<T> task) {
    bool is_answered = false, was_early = false;
    auto answer = await<T>([&](const Callback<T>& done) {
      std::move(task).start([&, done](Answered<T> value) {
        is_answered = true;
        done(std::move(value));
      });
      for (std::size_t turn = 0; turn < turns && !is_answered; ++turn) {
        run(1);
        advance_clocks(1);
      }
      was_early = is_answered;
      crash(*leader);
    });
    if (was_early) return std::nullopt;
    return answer;
  }

  Member* leader = nullptr;
  Member* other = nullptr;
};

OnceKey key_in_first_shard(std::uint8_t number) {
  OnceKey key;
  key.id.bytes[8] = number;
  return key;
}

template <class Check>
bool holds_with_bug(std::string_view bug, Check check) {
  shop::seeded_bug = bug;
  const bool holds = check();
  shop::seeded_bug = {};
  return holds;
}

TEST_CASE_FIXTURE(Sale, "each use case is one peer request, also under a key") {
  constexpr auto requests = &Gauges::asks_of_peers;
  CHECK(cost(requests, show_on_sale(at(*other), shows[0])) == 1);
  CHECK(cost(requests, order(at(*other), shows[0], 4, key_in_first_shard(1))) == 1);
  const OrderId id = orders().at(0).id;
  REQUIRE(await(pay(at(*other), id)));
  CHECK(cost(requests, current_order(at(*other), id)) == 1);
  CHECK(cost(requests, order_with_tickets(at(*other), id)) == 1);
  CHECK(cost(requests, order_with_tickets(at(*leader), id)) == 0);

  const std::uint64_t sent = other->node->gauges().asks_forwarded;
  REQUIRE(await(pay(at(*other), place(), key_in_first_shard(2))));
  CHECK(other->node->gauges().asks_forwarded == sent + 2);
}

TEST_CASE_FIXTURE(Sale, "an order and its tickets are read behind one barrier") {
  const OrderId id = place();
  REQUIRE(await(pay(at(*other), id)));
  pass(500);
  CHECK(cost(&Gauges::read_rounds, order_with_tickets(at(*other), id)) == 1);
  CHECK(await(order_with_tickets(at(*other), id)).value().tickets.size() == 4);
}

TEST_CASE_FIXTURE(Sale, "a show comes with the reason why its free places are missing") {
  std::set<std::optional<Failure>> reasons;
  for (std::size_t turns = 0; turns < 20; ++turns) {
    const auto found = await<ShowOnSale>([&](Callback<ShowOnSale> done) {
      show_on_sale(at(*leader), shows[0]).start(std::move(done));
      for (std::size_t turn = 0; turn < turns; ++turn) run(1);
      for (const auto& member : members) member->world.jump(step_ms + 1);
    });
    if (!found) continue;
    CHECK(found->availability.has_value() != found->failure.has_value());
    reasons.insert(found->failure);
  }
  CHECK(reasons.contains(Failure::timed_out));
  CHECK_FALSE(reasons.contains(Failure::unavailable));
}

TEST_CASE_FIXTURE(Sale, "a repeated payment gets the first one, at any node") {
  const OrderId id = place();
  const auto first = await(pay(at(*other), id, key_in_first_shard(1))).value();
  for (const auto& member : members)
    CHECK(await(pay(at(*member), id, key_in_first_shard(1))).value().payment == first.payment);
  CHECK(gateway.ledger.size() == 1);
}

TEST_CASE_FIXTURE(Sale, "a leader hands back a call that it does not know or cannot read") {
  Invocation call = at(*other);
  call.ends_at = call.deadline();
  for (const CallNumber number : {CallNumber{200}, CallNumber::pay})
    CHECK(await(call.market.leaders.send(call, {number, CallKind::writes, 0, "junk"})).value() ==
          std::nullopt);
}

TEST_CASE_FIXTURE(Sale, "a leader with many waiting payments leaves the next to its sender") {
  const OrderId id = place();
  std::vector<std::shared_ptr<void>> permits(options.payments_awaited_max / 2);
  for (auto& permit : permits) permit = at(*leader).market.leaders.permit_to_wait();
  const std::uint64_t sent = other->node->gauges().asks_forwarded;
  REQUIRE(await(pay(at(*other), id)));
  CHECK(other->node->gauges().asks_forwarded > sent + 1);
}

TEST_CASE("an order is placed once, whenever its leader is lost") {
  const auto is_placed_once = [] {
    for (std::size_t turns = 0;; turns += 2) {
      Sale sale;
      const auto placed =
          sale.with_crash_after(turns, Sale::order(Sale::at(*sale.other), sale.shows[0], 4));
      if (!placed) return turns > 0;
      const auto stored = sale.orders();
      if (!*placed || stored.size() != 1 || stored[0].id != (*placed)->id) return false;
    }
  };
  CHECK(is_placed_once());
  CHECK_FALSE(holds_with_bug("order_is_placed_twice", is_placed_once));
}

TEST_CASE("a payment is made once and its buyer is told, whenever its leader is lost") {
  const auto is_paid_once = [] {
    for (std::size_t turns = 0;; turns += 9) {
      Sale sale;
      const OrderId id = sale.place();
      const auto paid = sale.with_crash_after(turns, Sale::pay(Sale::at(*sale.other), id));
      if (!paid) return turns > 0;
      if (!*paid || sale.gateway.ledger.size() != 1 ||
          !sale.gateway.ledger.contains((*paid)->payment))
        return false;
    }
  };
  CHECK(is_paid_once());
  CHECK_FALSE(holds_with_bug("payment_is_tried_twice", is_paid_once));
}

TEST_CASE("a leader that was replaced without its knowledge gives no outdated order") {
  const auto is_never_outdated = [] {
    Sale sale;
    const OrderId id = sale.place();
    sale.isolate(*sale.leader);
    const auto pass_without_leader = [&] {
      for (int ticks = 0; ticks < 60; ++ticks) {
        for (const auto& member : sale.members)
          if (member.get() != sale.leader) member->world.pass(Sale::tick_ms);
        sale.run();
      }
    };
    pass_without_leader();
    bool is_paid = false;
    Sale::pay(Sale::at(*sale.other), id).start([&](const auto& paid) {
      is_paid = paid.has_value();
    });
    pass_without_leader();
    REQUIRE(is_paid);
    const auto read = sale.await(order_with_tickets(Sale::at(*sale.leader), id));
    return !read || read->order.state->status == Order::Status::complete;
  };
  CHECK(is_never_outdated());
  CHECK_FALSE(holds_with_bug("read_has_no_barrier", is_never_outdated));
}

TEST_CASE_FIXTURE(Sale, "a node reads a show again after 250 ms, or once it has applied a change") {
  const auto read = [&](const Member* member) {
    return at(*member).market.shows.get_cached(shows[0]);
  };
  CHECK(cost(&Gauges::asks_of_peers, read(other)) == 1);
  CHECK(cost(&Gauges::asks_of_peers, read(other)) == 0);
  pass(RecentShows::age_ms_max);
  CHECK(cost(&Gauges::asks_of_peers, read(other)) == 1);

  REQUIRE(await(read(leader)));
  REQUIRE(await(at(*other).market.shows.ask(
      shows[0], Show::MoveTo{the_seller, Show::Stage::stopped}, {deadline(), {}})));
  CHECK(await(read(leader)).value().state->stage == Show::Stage::stopped);
  CHECK(await(read(other)).value().state->stage == Show::Stage::stopped);
}

TEST_CASE("a node keeps a bounded number of shows") {
  RecentShows recent;
  for (std::size_t i = 0; i < RecentShows::shows_max; ++i)
    recent.keep(ShowId::mint(0, 0, i), {}, 0);
  CHECK(recent.find(ShowId::mint(0, 0, 0), 0).has_value());
  recent.keep(ShowId::mint(0, 1, 0), {}, 0);
  CHECK_FALSE(recent.find(ShowId::mint(0, 0, 0), 0).has_value());
}

}  // namespace leader_calls_test
