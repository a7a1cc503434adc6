// The limits on a buyer's holds and on mail hold for the whole cluster, although one node counts.
#include <doctest/doctest.h>

#include "actors/market/core/answers.hpp"
#include "actors/market/mail/mail_budget.hpp"
#include "actors/market/mail/mail_shards.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/hold_counts.hpp"
#include "actors/runtime/tasks/task_group.hpp"
#include "tests/sim/calls/show_cluster.hpp"

namespace home_limits_test {

using namespace usher;
using namespace usher::sim;

struct Limited : ShowCluster {
  explicit Limited(Seed seed = 1, std::size_t repeated_holds_max = 3) : ShowCluster(seed) {
    options.rules.unpaid_places_max = 6;
    options.rules.repeated_holds_max = repeated_holds_max;
    options.stalled_append_ms = 1'000;
    live_per_buyer_max = 2;
    mail_limits = {.per_address_max = 2, .per_minute_max = 600};
    open(/*capacity=*/6);
    load_counts();
  }

  [[nodiscard]] Member& home() const { return leader_of(HolderKey::of(the_buyer).slot()); }
  Invocation anywhere(const UserId& user = the_buyer) { return {market(), user, step_ms}; }
  // Strangers ask for too much, which makes each node load its counts.
  void load_counts() {
    pass(HoldCounts::load_pause_ms + 1'000);
    for (int i = 0; i < 12; ++i)
      REQUIRE_FALSE(await(order(anywhere({"stranger " + std::to_string(i)}), shows[0], 7)));
    pass(500);
  }
  void replace_home() {
    crash(home());
    load_counts();
  }
  template <class T>
  std::string_view outcome(Task<T> task) {
    const auto answer = await(std::move(task));
    return answer ? "done" : std::visit([](auto why) { return name_of(why); }, answer.error().why);
  }
  std::string_view tries(std::size_t show, std::uint64_t places) {
    return outcome(order(anywhere(), shows[show], places));
  }
  OrderId hold(std::size_t show, std::uint64_t places, const UserId& user = the_buyer) {
    return await(order(anywhere(user), shows[show], places)).value().id;
  }
  void cancel(const OrderId& id, const UserId& user = the_buyer) {
    REQUIRE(await(market().orders.ask(id, Order::Cancel{user}, {deadline(), {}})));
  }
  void maybe_replace_home() {
    SUBCASE("with one home") {}
    SUBCASE("after its home is replaced") { replace_home(); }
    SUBCASE("while its new home has no counts") {
      crash(home());
      pass(1'000);
    }
  }
};

TEST_CASE_FIXTURE(Limited, "a buyer who is far from the limits reads no orders") {
  const TicketId listed = list_ticket(Money{100});
  const std::uint64_t before = total(&Gauges::read_rounds);
  REQUIRE(await(reserve_ticket(market(), listed, the_buyer, hold_ms, {{}, deadline()})));
  CHECK(total(&Gauges::read_rounds) == before);
  hold(1, 2);
  CHECK(total(&Gauges::read_rounds) == before + 1);  // for the show
}

TEST_CASE_FIXTURE(Limited, "unpaid places count across shards until they are paid") {
  const OrderId first = hold(0, 4);
  hold(1, 1);
  maybe_replace_home();
  CHECK(tries(2, 2) == "too_many_unpaid_places");
  CHECK(tries(2, 1) == "done");
  REQUIRE(await(pay(anywhere(), first)));
  CHECK(tries(2, 4) == "done");
}

TEST_CASE_FIXTURE(Limited, "orders that ended unpaid count across shards") {
  for (std::size_t show = 0; show < 3; ++show) cancel(hold(show, 1));
  maybe_replace_home();
  CHECK(tries(0, 1) == "too_many_holds");
}

TEST_CASE_FIXTURE(Limited, "an offer from a waiting list counts, although nobody requested it") {
  const UserId rival{"rival"};
  const OrderId all = hold(0, 6, rival);
  REQUIRE(await(join_waiting_list(anywhere(), {shows[0], "Floor", 6})));
  maybe_replace_home();
  cancel(all, rival);
  CHECK(tries(1, 1) == "too_many_unpaid_places");
}

TEST_CASE("an offer still counts hours later at a new home, also without a limit on repeats") {
  Limited shop{1, /*repeated_holds_max=*/0};
  const UserId rival{"rival"};
  const OrderId all = shop.hold(0, 6, rival);
  REQUIRE(shop.await(join_waiting_list(shop.anywhere(), {shop.shows[0], "Floor", 6})));
  shop.cancel(all, rival);
  for (const auto& member : shop.members) member->world.jump(7'200'000);
  shop.replace_home();
  CHECK(shop.tries(1, 1) == "too_many_unpaid_places");
}

TEST_CASE_FIXTURE(Limited, "live reservations of standalone tickets count across shards") {
  const auto reserves = [&] {
    const TicketId listed = list_ticket(Money{100});
    return outcome(reserve_ticket(market(), listed, the_buyer, hold_ms, {{}, deadline()}));
  };
  CHECK(reserves() == "done");
  CHECK(reserves() == "done");
  maybe_replace_home();
  CHECK(reserves() == "too_many_reservations");
}

TEST_CASE("concurrent orders in different shards stay within the limit") {
  for (Seed seed = 1; seed <= 8; ++seed) {
    CAPTURE(seed);
    Limited shop{seed};
    std::vector<Task<PlacedOrder>> racing;
    racing.reserve(shop.shows.size());
    for (const ShowId& show : shop.shows)
      racing.push_back(Limited::order(shop.anywhere(), show, 3));
    CHECK(shop.outcome(values_of(std::move(racing))) == "too_many_unpaid_places");
    CHECK(std::ranges::count_if(shop.orders(),
                                [](const OrderRow& row) { return !row.state.has_ended(); }) <= 2);
  }
}

TEST_CASE("a load replaces the counts, but keeps what was added meanwhile") {
  const CountedHold hold{HolderKey::of(the_buyer), HoldCount::in(65, 1, 4)};
  const std::vector<CountedHold> stored{hold}, none;
  const HoldCounts::Home home{0, 7};
  HoldCounts counts;
  counts.begin_load({home.epoch});
  counts.end_load(nullptr, 0);
  CHECK_FALSE(counts.find(hold.holder, home).has_value());
  CHECK_FALSE(counts.needs_load(home, HoldCounts::load_pause_ms - 1));
  CHECK(counts.needs_load(home, HoldCounts::load_pause_ms));

  counts.begin_load({home.epoch});
  counts.add(hold);
  counts.end_load(&stored, 0);
  CHECK(counts.find(hold.holder, home) == HoldCount::in(65, 2, 8));
  CHECK(hold.count.shards_among(128) == ShardSet{1, 65});
  CHECK_FALSE(counts.find(hold.holder, {0, 8}).has_value());

  CHECK_FALSE(counts.needs_load(home, HoldCounts::reload_every_ms - 1));
  CHECK(counts.needs_load(home, HoldCounts::reload_every_ms));
  counts.begin_load({home.epoch});
  counts.end_load(&none, HoldCounts::reload_every_ms);
  CHECK(counts.find(hold.holder, home) == HoldCount{});
}

TEST_CASE_FIXTURE(Limited, "all nodes share the budget of a mailbox and its aliases") {
  const auto takes = [&](std::size_t node, const char* address) {
    return await(MailLimits::take(at(*members[node]), {address})).value();
  };
  CHECK(takes(0, "ann+a@example.com"));
  CHECK(takes(1, "ann+b@example.com"));
  CHECK_FALSE(takes(2, "ann+c@example.com"));
  REQUIRE(await(MailLimits::give_back(at(*members[1]), {"ann+b@example.com"})));
  CHECK(takes(2, "ann+c@example.com"));
}

TEST_CASE_FIXTURE(Limited, "all nodes share the sending rate, and each gets its turn") {
  std::array<std::uint64_t, 3> sent{};
  for (int polls = 0; polls < 24; ++polls, pass(500))
    for (std::size_t node = 0; node < 3; ++node) {
      const Invocation call = at(*members[node]);
      sent[node] += await(call.market.mail_limits.take_turn(call, 64)).value();
    }
  CHECK(sent[0] + sent[1] + sent[2] == 10 + 23 * 5);  // a second's burst, and then the rate
  CHECK(std::ranges::min(sent) >= 35);
}

TEST_CASE("a leader's outbox confirms only the shards that have mail") {
  ShowCluster shop;
  shop.options.shard_count = 9;
  shop.options.attaches = true;
  shop.open();
  shop.pass(2'000);
  const auto& leader = shop.leader_of(shop.shows[0].slot());
  ShardSet led;
  for (ShardNumber shard = 0; shard < shop.options.shard_count; ++shard)
    if (leader.node->runtime().epochs[shard] != 0) led.push_back(shard);
  REQUIRE(led.size() > 1);
  const auto mails_and_rounds = [&] {
    const std::uint64_t before = shop.total(&Gauges::read_rounds);
    const auto page = shop.await(leader.node->market().outbox.next(10, led)).value();
    return std::vector<std::uint64_t>{page.rows.size(), shop.total(&Gauges::read_rounds) - before};
  };
  CHECK(mails_and_rounds() == std::vector<std::uint64_t>{0, 0});
  const Invocation call = ShowCluster::at(leader);
  const OrderId id = shop.await(ShowCluster::order(call, shop.shows[0], 1)).value().id;
  REQUIRE(shop.await(ShowCluster::pay(call, id)));
  shop.pass(500);
  CHECK(mails_and_rounds() == std::vector<std::uint64_t>{1, 1});
}

TEST_CASE("a sender that has stopped asking loses its turn") {
  SharedMailRate rate{60};
  CHECK(rate.take(1, 5, 0) == 1);
  CHECK(rate.take(2, 5, 0) == 0);
  CHECK(rate.take(1, 1, SharedMailRate::turn_ms_max) == 0);
  CHECK(rate.take(1, 1, SharedMailRate::turn_ms_max + 1) == 1);
}

TEST_CASE("a sender uses the part of the rate that those ahead of it do not want") {
  SharedMailRate rate{6'000};
  CHECK(rate.take(1, 200, 0) == 100);
  CHECK(rate.take(2, 30, 0) == 0);
  CHECK(rate.take(1, 200, 1'000) == 70);
  CHECK(rate.take(2, 30, 1'000) == 30);
}

TEST_CASE_FIXTURE(Limited, "each shard's mail has one sender, after a pause for the previous one") {
  const auto senders = [&] {
    std::vector<std::vector<NodeNumber>> by_shard(shows.size());
    for (const auto& member : members) {
      MailShards shards{member->node->runtime()};
      CHECK(shards.update(0).empty());
      CHECK(shards.update(MailShards::handover_ms - 1).empty());
      for (const ShardNumber shard : shards.update(MailShards::handover_ms))
        by_shard[shard].push_back(member->number);
    }
    return by_shard;
  };
  for (std::size_t shard = 0; shard < shows.size(); ++shard)
    CHECK(senders()[shard] == std::vector{leader_of(shows[shard].slot()).number});
}

}  // namespace home_limits_test
