// The shop on three nodes: whoever asks any of them buys as if there were one. (The leaders are
// whom the test says, and each node's journal has what it leads.)
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/sales/checkout.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/listings.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/market/wiring/node.hpp"
#include "tests/support/intent_gateway.hpp"
#include "tests/support/led_by_hand.hpp"
#include "tests/support/market_services.hpp"
#include "tests/support/memory_links.hpp"
#include "tests/support/memory_store.hpp"
#include "tests/support/turn_by_turn.hpp"

namespace forwarded_purchase_test {

using namespace usher;
using namespace usher::testing;

namespace {

const UserId seller{"seller"}, bob{"bob"};
constexpr DurationMs patience_ms = 20'000;
constexpr DurationMs quarter_hour_ms = 15 * 60'000;
constexpr ShardNumber shards = 8;

// Says nothing until it is there.
struct AbsentGateway final : IntentGateway {
  GatewayReply confirm(const Order::GatewayCall& call) override {
    if (!is_there) return Unknown{"nobody there"};
    charged.insert(call.payment.id);
    return has_succeeded(call);
  }
  bool is_there = true;
  std::set<PaymentId> charged;
};

struct OneShop {
  OneShop(caf::actor_system& system, MemoryLinks& links, const Clock& clock,
          PaymentGateway& gateway, NodeNumber self, std::size_t live_per_buyer_max) {
    MarketOptions options;
    options.simulated = true;
    options.shard_count = shards;
    JournalOptions journal_options;
    journal_options.shard_count = shards;
    journal_options.clock_us = [&clock] { return clock.now_us(); };
    journal_options.application = TicketShop::application();
    journal = *Journal::open(store, journal_options);
    node = std::make_unique<Node>(system, NodeParts{.clock = clock,
                                                    .journal = *journal,
                                                    .gateway = gateway,
                                                    .options = options,
                                                    .scrypt = {.n = 16, .r = 1, .p = 1},
                                                    .live_per_buyer_max = live_per_buyer_max,
                                                    .id_seed = self,
                                                    .on_committed = {},
                                                    .log = {},
                                                    .cluster = {self, 3, links.of(self)}});
    links.attach(self, node->listener());
    open_by_hand(node->runtime());
    node->start();
  }
  MemoryStore store{std::make_shared<MemoryDisk>()};
  std::unique_ptr<Journal> journal;
  std::unique_ptr<Node> node;
};

struct Shops {
  explicit Shops(std::size_t live_per_buyer_max = 0) {
    for (NodeNumber self = 1; self <= 3; ++self)
      nodes.push_back(std::make_unique<OneShop>(turns.system(), links, turns.clock(), gateway, self,
                                                live_per_buyer_max));
    for (ShardNumber shard = 0; shard < shards; ++shard)
      lead(shard, static_cast<NodeNumber>(shard % 3 + 1));
    turns.run();
  }
  ~Shops() { turns.end_all(); }

  void lead(ShardNumber shard, NodeNumber leader) {
    for (const auto& each : nodes) each->node->runtime().leaders[shard] = leader;
  }
  NodeNumber leader_of(Slot slot) {
    return nodes[0]->node->runtime().leaders[ShardMap{shards}.shard_of(slot)];
  }
  Market& market(std::size_t any) { return nodes[any % nodes.size()]->node->market(); }
  TimeMs deadline() const { return turns.clock().now_ms() + patience_ms; }
  void pass(DurationMs ms) {
    for (; ms > 0; ms -= 20) turns.pass(20);
  }

  // What is heard, of which there is one when everybody had his turns.
  template <class T>
  std::shared_ptr<std::vector<Answered<T>>> hear(Task<T> task) {
    auto heard = std::make_shared<std::vector<Answered<T>>>();
    std::move(task).start([heard](Answered<T> answer) { heard->push_back(std::move(answer)); });
    turns.run();
    return heard;
  }
  template <class T>
  Answered<T> answer(Task<T> task) {
    const auto heard = hear(std::move(task));
    REQUIRE(heard->size() == 1);
    return heard->front();
  }
  template <class A>
  Answered<Seen<A>> ask(std::size_t door, typename A::Key id, typename A::Command command) {
    return answer(
        service_for(market(door), id).ask(id, std::move(command), AskOptions{deadline(), {}}));
  }
  template <class A>
  Answered<Seen<A>> get(std::size_t door, typename A::Key id) {
    return answer(service_for(market(door), id).get(id, deadline()));
  }
  TicketId offer(std::size_t door) {
    const auto ticket = market(door).ids.new_ticket_id();
    REQUIRE(ask<Ticket>(door, ticket, Ticket::Create{{seller, "Concert", Money{2'000}}}));
    return ticket;
  }
  Answered<Reservation> reserve(std::size_t door, TicketId ticket) {
    return answer(reserve_ticket(market(door), ticket, bob, quarter_hour_ms, {{}, deadline()}));
  }
  auto pay(std::size_t door, OrderId order) {
    const auto payment = market(door).ids.new_payment_id(order.slot());
    return hear(market(door).orders.pay(order, {payment, bob, "tok"}, AskOptions{deadline(), {}}));
  }
  std::size_t live_orders() const {
    std::size_t live = 0;
    for (const auto& each : nodes) live += live_orders_of(*each->journal, bob)->size();
    return live;
  }

  AbsentGateway gateway;
  TurnByTurn turns;
  MemoryLinks links{turns.system()};
  std::vector<std::unique_ptr<OneShop>> nodes;
};

template <class T>
bool is_rejected(const Answered<T>& answer, Rejection rejection) {
  return !answer && answer.error().why == std::variant<Rejection, Failure>{rejection};
}

}  // namespace

TEST_CASE("a ticket is offered, reserved, paid and seen as sold, each at another node") {
  Shops shops;
  std::set<NodeNumber> leaders;
  for (std::size_t door = 0; door < 12; ++door) {
    CAPTURE(door);
    const auto ticket = shops.offer(door);
    leaders.insert(shops.leader_of(ticket.slot()));
    const auto reserved = shops.reserve(door + 1, ticket);
    REQUIRE(reserved.has_value());
    CHECK(is_rejected(shops.reserve(door + 2, ticket), Rejection::ticket_reserved));
    const auto paid = shops.pay(door + 2, reserved->order);
    REQUIRE(paid->size() == 1);
    REQUIRE(paid->front().has_value());
    CHECK(paid->front()->state->status == Order::Status::complete);
    for (std::size_t any = 0; any < 3; ++any) {
      CHECK(shops.get<Order>(any, reserved->order)->state->status == Order::Status::complete);
      CHECK(shops.get<Ticket>(any, ticket)->state->hold->sold);
    }
  }
  CHECK(leaders.size() == 3);
  CHECK(shops.gateway.charged.size() == 12);
}

TEST_CASE("a refusal says at any node what it says at home") {
  Shops shops;
  const auto ticket = shops.offer(0);
  const auto order = shops.reserve(0, ticket)->order;
  for (std::size_t door = 0; door < 3; ++door) {
    CAPTURE(door);
    const auto refused = shops.ask<Ticket>(door, ticket, Ticket::Edit{seller, "Opera", Money{1}});
    CHECK(is_rejected(refused, Rejection::ticket_locked));
    CHECK(refused.error().version == 2);
    CHECK(is_rejected(shops.ask<Order>(door, order, Order::Cancel{seller}), Rejection::not_owner));
  }
}

TEST_CASE("whoever pays is answered when the money is there, also when the link broke meanwhile") {
  Shops shops;
  shops.gateway.is_there = false;
  TicketId ticket = shops.offer(0);
  while (shops.leader_of(ticket.slot()) != 2) ticket = shops.offer(0);
  const auto order = shops.reserve(0, ticket)->order;
  const auto paid = shops.pay(0, order);
  CHECK(paid->empty());
  shops.links.cut(1, 2);
  shops.pass(500);
  CHECK(paid->empty());
  shops.links.join(1, 2);
  shops.pass(500);
  shops.gateway.is_there = true;
  shops.pass(5'000);
  REQUIRE(paid->size() == 1);
  REQUIRE(paid->front().has_value());
  CHECK(paid->front()->state->status == Order::Status::complete);
  CHECK(paid->front()->state->payments.size() == 1);
  CHECK(shops.gateway.charged.size() == 1);
}

TEST_CASE("200 orders of one buyer through three nodes at once never exceed the limit") {
  constexpr std::size_t live_max = 10;
  Shops shops{live_max};
  std::vector<TicketId> tickets;
  for (std::size_t i = 0; i < 200; ++i) tickets.push_back(shops.offer(i));
  for (int storm = 0; storm < 2; ++storm) {
    std::size_t reserved = 0, too_many = 0;
    for (std::size_t i = 0; i < tickets.size(); ++i) {
      Market& market = shops.market(i);
      const auto id = market.ids.new_order_id(tickets[i].slot());
      market.tickets
          .ask(tickets[i], Ticket::Reserve{id, bob, quarter_hour_ms},
               AskOptions{shops.deadline(), {}})
          .start([&](Answered<Seen<Ticket>> answer) {
            if (answer) ++reserved;
            if (is_rejected(answer, Rejection::too_many_reservations)) ++too_many;
          });
    }
    shops.turns.run();
    CHECK(reserved == (storm == 0 ? live_max : 0));
    CHECK(reserved + too_many == tickets.size());
    CHECK(shops.live_orders() == live_max);
  }
}

TEST_CASE("whoever is answered that an order has ended may reserve at once, at any node") {
  Shops shops{1};
  const auto ticket = shops.offer(0), sold = shops.offer(1);
  for (std::size_t door = 0; door < 9; ++door) {
    CAPTURE(door);
    const auto reserved = shops.reserve(door, ticket);
    REQUIRE(reserved.has_value());
    CHECK(is_rejected(shops.reserve(door + 1, sold), Rejection::too_many_reservations));
    REQUIRE(shops.ask<Order>(door + 1, reserved->order, Order::Cancel{bob}).has_value());
  }
  const auto last = shops.reserve(0, sold);
  REQUIRE(last.has_value());
  REQUIRE(shops.pay(1, last->order)->size() == 1);
  CHECK(shops.reserve(2, ticket).has_value());
}

TEST_CASE("a limited buyer does not wait for a ticket whose shard is down") {
  Shops shops{1};
  const ShardMap map{shards};
  const ShardNumber home = map.shard_of(slot_of_text(bob.text));
  TicketId ticket = shops.offer(0);
  for (std::size_t node = 1; map.shard_of(ticket.slot()) == home; ++node)
    ticket = shops.offer(node);
  const ShardNumber down = map.shard_of(ticket.slot());
  shops.lead(down, 0);
  for (const auto& each : shops.nodes) each->node->runtime().lacks_leader[down] = true;
  for (std::size_t node = 0; node < shops.nodes.size(); ++node) {
    CAPTURE(node);
    const auto refused = shops.reserve(node, ticket);  // no time passes
    REQUIRE_FALSE(refused.has_value());
    CHECK(is(refused.error(), Failure::unavailable));
  }
  shops.lead(down, static_cast<NodeNumber>(down % 3 + 1));
  CHECK(shops.reserve(0, ticket).has_value());
}

// Else his next reservation, through any other node, would be refused for an order that is off.
TEST_CASE("whoever cancels is told so when the node that counts his orders has heard of it") {
  Shops shops{1};
  const ShardNumber his = ShardMap{shards}.shard_of(slot_of_text(bob.text));
  for (ShardNumber shard = 0; shard < shards; ++shard) shops.lead(shard, shard == his ? 1 : 2);
  auto ticket = shops.offer(0);
  while (shops.leader_of(ticket.slot()) != 2) ticket = shops.offer(0);
  const auto order = shops.reserve(1, ticket)->order;
  shops.links.weather([](const Parcel& parcel) {
    return parcel.to == 1 ? MemoryLinks::Fate::waits : MemoryLinks::Fate::arrives;
  });
  const auto cancelled = shops.hear(
      shops.market(1).orders.ask(order, Order::Cancel{bob}, AskOptions{shops.deadline(), {}}));
  CHECK(cancelled->empty());
  shops.links.weather({});
  shops.links.release();
  shops.turns.run();
  REQUIRE(cancelled->size() == 1);
  CHECK(cancelled->front().has_value());
}

TEST_CASE("the next leader of a buyer's slot reads what he has") {
  Shops shops{2};
  const ShardNumber his = ShardMap{shards}.shard_of(slot_of_text(bob.text));
  for (ShardNumber shard = 0; shard < shards; ++shard) shops.lead(shard, shard == his ? 1 : 2);
  std::vector<TicketId> tickets;
  while (tickets.size() < 4)
    if (const auto ticket = shops.offer(0); shops.leader_of(ticket.slot()) == 2)
      tickets.push_back(ticket);
  const auto first = shops.reserve(0, tickets[0]);
  REQUIRE(first.has_value());
  REQUIRE(shops.reserve(2, tickets[1]).has_value());
  shops.lead(his, 2);
  CHECK(is_rejected(shops.reserve(0, tickets[2]), Rejection::too_many_reservations));
  REQUIRE(shops.ask<Order>(2, first->order, Order::Cancel{bob}).has_value());
  CHECK(shops.reserve(0, tickets[2]).has_value());
  CHECK(is_rejected(shops.reserve(1, tickets[3]), Rejection::too_many_reservations));
}

TEST_CASE("who leads a buyer's slot once more counts what he has reserved meanwhile") {
  Shops shops{2};
  const ShardNumber his = ShardMap{shards}.shard_of(slot_of_text(bob.text));
  for (ShardNumber shard = 0; shard < shards; ++shard) shops.lead(shard, 1);
  std::vector<TicketId> tickets;
  while (tickets.size() < 3)
    if (const auto ticket = shops.offer(0); ShardMap{shards}.shard_of(ticket.slot()) != his)
      tickets.push_back(ticket);
  REQUIRE(shops.reserve(0, tickets[0]).has_value());
  shops.lead(his, 2);
  REQUIRE(shops.reserve(0, tickets[1]).has_value());
  shops.lead(his, 1);
  ++shops.nodes[0]->node->runtime().epochs[his];
  CHECK(is_rejected(shops.reserve(0, tickets[2]), Rejection::too_many_reservations));
}

// Each cost a round of all shards, and a third of what a cluster sells in a second.
TEST_CASE("new buyers share a round, but not while the leader before may still have reserved") {
  Shops shops{2};
  for (ShardNumber shard = 0; shard < shards; ++shard) shops.lead(shard, 1);
  const Runtime& runtime = shops.nodes[0]->node->runtime();
  int rounds = 0;
  const_cast<Runtime&>(runtime).fence = [&](const std::function<void(bool)>& done) {
    ++rounds;
    done(true);
  };
  const_cast<Runtime&>(runtime).fence_shards = [&](const ShardSet&, auto done) {
    runtime.fence(std::move(done));
  };
  constexpr int crowd = 10;
  int buyers = 0;
  const auto rounds_of_crowd = [&] {
    rounds = 0;
    for (int i = 0; i < crowd; ++i) {
      const auto ticket = shops.offer(0);
      const auto order = shops.market(0).ids.new_order_id(ticket.slot());
      const UserId buyer{std::to_string(++buyers)};
      REQUIRE(shops.ask<Ticket>(0, ticket, Ticket::Reserve{order, buyer, quarter_hour_ms}));
    }
    return rounds;
  };
  CHECK(rounds_of_crowd() >= crowd);
  shops.pass(runtime.options.stalled_append_ms);
  CHECK(rounds_of_crowd() >= crowd);
  shops.pass(runtime.options.stalled_append_ms + 1'000);
  constexpr int loading_the_counts = 1 + shards;  // the waiting lists, and each shard's orders
  CHECK(rounds_of_crowd() == 1 + loading_the_counts);
  shops.pass(runtime.options.stalled_append_ms);
  CHECK(rounds_of_crowd() == 0);
}

TEST_CASE("an account is read at any node while that is known to lag little, else at its leader") {
  Shops shops;
  for (ShardNumber shard = 0; shard < shards; ++shard) shops.lead(shard, 1);
  bool hears_others = true;
  const_cast<Runtime&>(shops.nodes[1]->node->runtime()).fence = [&](const auto& done) {
    done(hears_others);
  };
  const Email name{"bob@example.org"};
  REQUIRE(shops.ask<Account>(0, name, Account::SignUp{bob, name.text, "hash"}));
  constexpr DurationMs lag_ms = 200;
  const auto recent = [&] {
    return shops.answer(shops.market(1).accounts.get_recent(name, lag_ms, shops.deadline()));
  };
  CHECK(is_rejected(recent(), Rejection::not_found));  // here no journal has what another leads
  hears_others = false;
  shops.pass(lag_ms);
  CHECK(recent()->state->user == bob);
}

}  // namespace forwarded_purchase_test
