// A subscription where others could lead its shard: what its members are told has to be true of all
// nodes; and what becomes of it as time passes. On the test's own thread; the others are imagined
// (tests/support/fickle_core.hpp).
#include <doctest/doctest.h>

#include <memory>
#include <utility>
#include <vector>

#include "actors/market/core/sealing.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/market/wiring/node.hpp"
#include "actors/runtime/messages.hpp"
#include "tests/support/fickle_core.hpp"
#include "tests/support/memory_store.hpp"
#include "tests/support/turn_by_turn.hpp"

namespace majority_test {

using namespace usher;
using namespace usher::testing;

namespace {

const UserId seller{"seller"};
const SubscriptionId id{"mailer", "new"};

struct LeadingShop {
  explicit LeadingShop(DurationMs passivate_idle_ms = 60'000) {
    others->is_calm = true;
    others->led_meanwhile = 0;
    MarketOptions options;
    options.simulated = true;
    options.passivate_idle_ms = passivate_idle_ms;
    options.shard_count = 2;
    JournalOptions journal_options;
    journal_options.shard_count = options.shard_count;
    journal_options.clock_us = [this] { return turns.clock().now_us(); };
    journal_options.application = TicketShop::application();
    journal = *Journal::open(store, journal_options);
    node = std::make_unique<Node>(turns.system(),
                                  NodeParts{.clock = turns.clock(),
                                            .journal = *journal,
                                            .gateway = *gateway,
                                            .options = options,
                                            .scrypt = {.n = 16, .r = 1, .p = 1},
                                            .on_committed = {},
                                            .log = {},
                                            .core = std::make_shared<test::FickleCore>(others)});
    node->start();
    pass(1'000);
  }
  ~LeadingShop() { turns.end_all(); }

  // From now on nobody says what is committed, as if they followed another leader.
  void others_fall_silent() const {
    others->is_calm = false;
    others->commits = others->at_once = others->deposes = others->other_acts = 0;
  }
  void pass(DurationMs ms) {
    for (; ms > 0; ms -= 50) turns.pass(50);
  }
  AskOptions soon(DurationMs within_ms = 60'000) const {
    return {turns.clock().now_ms() + within_ms, {}};
  }
  SubscriptionDoor& door() const { return node->market().subscriptions; }

  // What is heard within a second.
  template <class T>
  std::shared_ptr<std::vector<Answered<T>>> hear(Task<T> task) {
    auto heard = std::make_shared<std::vector<Answered<T>>>();
    std::move(task).start([heard](Answered<T> answer) { heard->push_back(std::move(answer)); });
    pass(1'000);
    return heard;
  }
  auto ask(Delivery::Command command, DurationMs within_ms = 60'000) {
    return hear(door().ask(id, std::move(command), soon(within_ms)));
  }
  void tell(Subscription::Command command) {
    const auto told = hear(door().ask(id, std::move(command), soon()));
    REQUIRE(told->size() == 1);
    REQUIRE(told->front().has_value());
  }
  // Makes the subscription, and an event that it wants.
  void subscribe(std::uint64_t deliveries_max = 10, const std::string& url = "") {
    const auto made =
        hear(node->market().tickets.ask(node->market().ids.new_ticket_id(),
                                        Ticket::Create{{seller, "Concert", Money{100}}}, soon()));
    REQUIRE(made->size() == 1);
    Subscription::Definition definition;
    definition.subjects = {"ticket:created"};
    definition.deliveries_max = deliveries_max;
    definition.url = url;
    tell(Subscription::Put{definition, {"start", {}}, Places(2)});
  }
  LeaseId take_first(std::uint64_t deliveries_max = 10) {
    subscribe(deliveries_max);
    const auto leases = take();
    REQUIRE(leases.size() == 1);
    return leases[0].id;
  }
  // Within a second.
  std::vector<Lease> take() {
    const auto answer = ask(Delivery::Next{1, 10'000, 64});
    REQUIRE(answer->size() == 1);
    REQUIRE(answer->front().has_value());
    return answer->front()->state->leases;
  }

  std::shared_ptr<test::FickleCluster> others = std::make_shared<test::FickleCluster>(1);
  MemoryStore store{std::make_shared<MemoryDisk>()};
  std::unique_ptr<PaymentGateway> gateway = make_sandbox_gateway({});
  TurnByTurn turns;
  std::unique_ptr<Journal> journal;
  std::unique_ptr<Node> node;
};

}  // namespace

// Whoever leads by now may have given it to another member, or have heard that it is settled.
TEST_CASE(
    "given the others have fallen silent, then no member gets an event before they are heard") {
  LeadingShop shop;
  REQUIRE(shop.ask(Delivery::TakeBack{{shop.take_first()}})->size() == 1);

  shop.others_fall_silent();
  const auto second = shop.ask(Delivery::Next{1, 10'000, 64});
  CHECK(second->empty());
  shop.others->is_calm = true;
  shop.pass(1'000);
  REQUIRE(second->size() == 1);
  REQUIRE(second->front().has_value());
  CHECK(second->front()->state->leases.size() == 1);
}

// Its node was cut off, and as long as that lasted the member waited for an answer, though the
// other nodes served everybody.
TEST_CASE("given the others have fallen silent, then a member hears in time that nobody knows") {
  LeadingShop shop;
  const LeaseId lease = shop.take_first();
  shop.others_fall_silent();
  const auto answer = shop.ask(Delivery::Acknowledge{{lease}}, /*within_ms=*/3'000);
  CHECK(answer->empty());
  shop.pass(3'000);
  REQUIRE(answer->size() == 1);
  REQUIRE_FALSE(answer->front().has_value());
  CHECK(answer->front().error().why == decltype(Refusal::why){Failure::unknown});
}

TEST_CASE("given its last row waits for silent others, then who asks behind that is told in time") {
  LeadingShop shop{/*passivate_idle_ms=*/3'000};
  const LeaseId lease = shop.take_first();
  shop.others_fall_silent();
  (void)shop.ask(Delivery::Acknowledge{{lease}}, /*within_ms=*/3'000);
  shop.pass(20'000);  // it is told to leave
  const auto answer = shop.ask(Delivery::Acknowledge{{lease}}, /*within_ms=*/3'000);
  shop.pass(3'000);
  REQUIRE(answer->size() == 1);
  CHECK(answer->front().error().why == decltype(Refusal::why){Failure::timed_out});
}

// It had stood still, and went on to send what the next leader had sent already.
TEST_CASE("given the others have fallen silent, then a webhook is sent nothing") {
  LeadingShop shop;
  auto& parts = delivery_parts(shop.node->runtime());
  parts.webhooks.key = "a key for tests only";
  int calls = 0;  // none of which is made
  parts.workers = shop.turns.system().spawn(
      [&calls]() -> caf::behavior { return {[&calls](const Job&) { ++calls; }}; });
  shop.subscribe(/*deliveries_max=*/10, "https://example.com/hook");
  shop.tell(Subscription::Rotate{seal(parts.webhooks.key, "whsec_a"), 0});
  shop.pass(5'000);
  CHECK(calls >= 2);
  shop.others_fall_silent();
  shop.pass(500);
  const int before = calls;
  shop.pass(10'000);
  CHECK(calls == before);
  shop.others->is_calm = true;
  shop.pass(5'000);
  CHECK(calls > before);
}

// A subscription that nobody asks for anything leaves memory, and what only that knew was
// forgotten.
TEST_CASE("a dead letter that is to be sent again waits for whoever asks next") {
  LeadingShop shop{/*passivate_idle_ms=*/1'000};
  const LeaseId lease = shop.take_first(/*deliveries_max=*/1);
  REQUIRE(shop.ask(Delivery::Refuse{{lease}, 0})->size() == 1);
  const auto again = shop.ask(Delivery::SendAgain{lease.shard, lease.place});
  REQUIRE(again->size() == 1);
  REQUIRE(again->front().has_value());
  shop.pass(10'000);
  CHECK(shop.take().size() == 1);
}

// Each visit found somebody who had just begun, and waited for leases that nobody had.
TEST_CASE("given a member that asks seldom and never waits, then it gets every event") {
  LeadingShop shop{/*passivate_idle_ms=*/3'000};
  const LeaseId lease = shop.take_first();
  SUBCASE("one was listed for it, and not handed out") {
    REQUIRE(shop.ask(Delivery::TakeBack{{lease}})->size() == 1);
  }
  SUBCASE("it has not said what became of one") {}
  shop.pass(60'000);
  const auto visit = shop.ask(Delivery::Next{1, 0, 64});
  REQUIRE(visit->size() == 1);
  CHECK(visit->front().value().state->leases.size() == 1);
}

TEST_CASE("what was refused for a while rests for that long, also when nobody asks meanwhile") {
  LeadingShop shop{/*passivate_idle_ms=*/7'000};
  REQUIRE(shop.ask(Delivery::Refuse{{shop.take_first()}, 30'000})->size() == 1);
  shop.pass(10'000);
  const auto early = shop.ask(Delivery::Next{1, 6'000, 64});
  shop.pass(7'000);
  REQUIRE(early->size() == 1);
  REQUIRE(early->front().has_value());
  CHECK(early->front()->state->leases.empty());
  shop.pass(8'000);
  const auto late = shop.ask(Delivery::Next{1, 5'000, 64});
  shop.pass(4'000);
  REQUIRE(late->size() == 1);
  REQUIRE(late->front().has_value());
  CHECK(late->front()->state->leases.size() == 1);
}

// No event of its ticket came any more; and with enough of them none of any ticket.
TEST_CASE("given as many dead letters as there may be, then what fails goes on to be handed out") {
  LeadingShop shop;
  const LeaseId lease = shop.take_first(/*deliveries_max=*/1);
  std::size_t buried = 0;
  for (Place place = 0; place < 2 * Subscription::letters_max; place += 2)
    shop.door()
        .ask(id, Subscription::Bury{1, {lease.shard, lease.place + 2 + place, 1, 0}}, shop.soon())
        .start([&](const auto& answer) { buried += answer ? 1 : 0; });
  shop.pass(1'000);
  REQUIRE(buried == Subscription::letters_max);
  REQUIRE(shop.ask(Delivery::Refuse{{lease}, 0})->size() == 1);
  shop.pass(Dispatcher::spare_rest_ms);
  const auto again = shop.take();
  REQUIRE(again.size() == 1);
  CHECK(again[0].id.delivery == 2);
  const auto done = shop.ask(Delivery::Acknowledge{{again[0].id}});
  REQUIRE(done->size() == 1);
  REQUIRE(done->front().has_value());
  CHECK(done->front()->state->refused.empty());
}

}  // namespace majority_test
