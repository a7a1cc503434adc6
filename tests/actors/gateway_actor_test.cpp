// The actor between orders and the gateway: one request at a time for each payment, and none that
// was refused counts as under way. (What an answer makes of an order: node_test, and the
// simulation.)
#include "actors/market/payments/gateway_actor.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <future>

#include "actors/runtime/messages.hpp"
#include "tests/support/memory_links.hpp"
#include "tests/support/test_node.hpp"
#include "tests/support/turn_by_turn.hpp"

namespace gateway_actor_test {

using namespace usher;
using namespace usher::testing;

namespace {

// Keeps everybody waiting until it opens; then it knows nothing.
class ShutGateway final : public PaymentGateway {
 public:
  ChargeOutcome charge(const Order::ChargeCard&) override {
    ++charges;
    open.wait(false);
    return Unknown{"shut"};
  }
  LookUpOutcome look_up(const Order::ChargeCard&) override {
    ++look_ups;
    return Unknown{"shut"};
  }
  RefundOutcome refund(const Order::GiveBack&) override {
    ++refunds;
    open.wait(false);
    return Unknown{"shut"};
  }
  AmountLimits limits() const override { return {}; }
  std::atomic<bool> open{false};
  std::atomic<int> charges{0}, look_ups{0}, refunds{0};
};

// Knows of no charge, whatever it was asked.
struct ForgetfulGateway final : PaymentGateway {
  ChargeOutcome charge(const Order::ChargeCard&) override {
    ++charges;
    if (while_charging) while_charging();
    return Unknown{.why = "it broke off", .is_answer = does_answer};
  }
  LookUpOutcome look_up(const Order::ChargeCard&) override { return NothingKnown{}; }
  RefundOutcome refund(const Order::GiveBack&) override { return Unknown{"it broke off"}; }
  AmountLimits limits() const override { return {}; }
  DurationMs rest_ms() const override { return resting_ms; }
  std::function<void()> while_charging;
  bool does_answer = false;
  DurationMs resting_ms = 0;
  int charges = 0;
};

// One order that asks it, turn by turn, and how often it was told an outcome.
struct ForgottenCharge {
  explicit ForgottenCharge(bool has_others = false, MarketOptions wanted = {})
      : options(simulated(std::move(wanted))),
        runtime(turns.clock(), options, *journal, gauges, nullptr,
                has_others ? Cluster{1, 3, links.of(1)} : Cluster{}) {
    runtime.shard_actors.assign(
        options.shard_count, turns.system().spawn([this](caf::event_based_actor*) -> caf::behavior {
          return {[this](const Ask<Order>& ask) {
            ++told;
            if (const auto* go = std::get_if<Order::LetGo>(&ask.command)) let_go.push_back(*go);
          }};
        }));
    for (auto& led_under : runtime.epochs) led_under = has_others ? 0 : 1;
    actor = spawn_gateway_actor(turns.system(), runtime, options, gauges, gateway, {});
  }
  ~ForgottenCharge() { turns.end_all(); }
  ForgottenCharge(const ForgottenCharge&) = delete;
  ForgottenCharge& operator=(const ForgottenCharge&) = delete;

  void ask(Order::Effect effect) {
    caf::anon_send(actor, AskGateway{order, std::move(effect)});
    turns.run();
  }
  [[nodiscard]] Order::ChargeCard another(std::uint64_t number) const {
    Order::ChargeCard made = charge;
    made.payment = PaymentId::mint(1'000, Slot{7}, 1 + number);
    return made;
  }
  // The gateway answers one charge, and wants to be left alone from then on.
  void tire(DurationMs rest_ms) {
    gateway.resting_ms = rest_ms;
    ask(another(1'000));
    gateway.resting_ms = gateway.charges = 0;
  }
  static MarketOptions simulated(MarketOptions options) {
    options.simulated = true;
    return options;
  }
  [[nodiscard]] JournalOptions journal_options() const {
    JournalOptions made;
    made.shard_count = options.shard_count;
    made.clock_us = [this] { return turns.clock().now_us(); };
    return made;
  }

  TurnByTurn turns;
  MemoryLinks links{turns.system()};
  const MarketOptions options;
  ForgetfulGateway gateway;
  MarketGauges gauges;
  MemoryStore store{std::make_shared<MemoryDisk>()};
  const std::unique_ptr<Journal> journal = *Journal::open(store, journal_options());
  Runtime runtime;
  caf::actor actor;
  const OrderId order = OrderId::mint(1'000, Slot{7}, 1);
  const Order::ChargeCard charge{.payment = PaymentId::mint(1'000, Slot{7}, 1),
                                 .amount = Money{100},
                                 .token = "tok_visa",
                                 .started_at = turns.clock().now_ms()};
  int told = 0;
  std::vector<Order::LetGo> let_go;
};

struct AskedGateway {
  explicit AskedGateway(MarketOptions wanted = {}) : options(std::move(wanted)) {
    options.gateway_workers = 1;
    REQUIRE(node.eventually([&] { return epoch() != 0; }));
    actor = spawn_gateway_actor(threads.system(), node.runtime(), options, gauges, gateway, {});
  }
  ~AskedGateway() {
    open();
    caf::scoped_actor self{threads.system()};
    self->request(actor, caf::infinite, Stop{}).receive([](Stopped) {}, [](const caf::error&) {});
  }
  void charge(std::uint64_t payment) { ask(card(payment)); }
  void look_up(std::uint64_t payment) { ask(Order::LookUp{card(payment)}); }
  // Takes the only worker, until open().
  void occupy() {
    refund(0);
    REQUIRE(node.eventually([&] { return gateway.refunds == 1; }));
  }
  std::atomic<Epoch>& epoch() {
    return node.runtime().epochs[node.runtime().shards.shard_of(Slot{7})];
  }
  void refund(std::uint64_t payment) { ask(Order::GiveBack{id(payment), Money{100}, "ch_1"}); }
  void open() {
    gateway.open = true;
    gateway.open.notify_all();
  }
  bool is_asking(std::int64_t count) {
    return node.eventually([&] { return gauges.gateway_asking == count; });
  }
  bool was_asked(std::uint64_t times) {
    return node.eventually([&] { return gauges.gateway_asked == times; });
  }

  MarketOptions options;
  TestNode node;
  MarketGauges gauges;
  ShutGateway gateway;
  ActorThreads threads{1};
  caf::actor actor;

 private:
  static PaymentId id(std::uint64_t number) { return PaymentId::mint(1'000, Slot{7}, number); }
  Order::ChargeCard card(std::uint64_t payment) {
    return {id(payment), Money{100}, "tok_visa", node.runtime().clock.now_ms()};
  }
  void ask(Order::Effect effect) {
    caf::anon_send(actor, AskGateway{OrderId::mint(1'000, Slot{7}, 1), std::move(effect)});
  }
};

}  // namespace

TEST_CASE("a payment is asked about once at a time") {
  AskedGateway asked;
  asked.charge(1);
  asked.charge(1);
  CHECK(asked.was_asked(2));
  CHECK(asked.is_asking(1));
  CHECK(asked.node.eventually([&] { return asked.gateway.charges == 1; }));
}

TEST_CASE("what there was no room for is not under way: it is asked when it comes again") {
  MarketOptions options;
  options.gateway_queue_max = 1;
  AskedGateway asked{options};
  asked.occupy();
  for (const std::uint64_t payment : {1u, 2u}) asked.charge(payment);
  for (const std::uint64_t payment : {3u, 4u}) asked.refund(payment);
  CHECK(asked.was_asked(5));
  CHECK(asked.is_asking(3));
  CHECK(asked.gauges.gateway_queue == 3);

  asked.open();
  CHECK(asked.is_asking(0));
  CHECK(asked.gateway.charges == 1);
  CHECK(asked.gateway.refunds == 2);
  asked.refund(4);
  CHECK(asked.node.eventually([&] { return asked.gateway.refunds == 3; }));
  CHECK(asked.is_asking(0));
}

// A thousand got in, and reminders brought the others in waves, between which it had nothing to do.
TEST_CASE("given thousands who pay at once, then each is charged without having to ask again") {
  constexpr int buyers = 3'000;
  AskedGateway asked;
  asked.occupy();
  for (std::uint64_t payment = 1; payment <= buyers; ++payment) asked.charge(payment);
  REQUIRE(asked.was_asked(1 + buyers));
  asked.open();
  REQUIRE(asked.is_asking(0));
  CHECK(asked.gateway.charges == buyers);
}

TEST_CASE("given a charge that waits, when its order lets go of it, then the card is not charged") {
  AskedGateway asked;
  asked.occupy();
  asked.charge(1);
  asked.look_up(1);
  REQUIRE(asked.was_asked(3));
  asked.open();
  REQUIRE(asked.is_asking(0));
  CHECK(asked.gateway.charges == 0);
  CHECK(asked.gateway.look_ups == 1);
}

// The next leader would believe "nothing known" of a payment that is still to be charged here.
TEST_CASE("given a charge that waits, when another node leads, then it is left to that one") {
  AskedGateway asked;
  asked.occupy();
  asked.charge(1);
  REQUIRE(asked.is_asking(2));
  SUBCASE("for good") {
    asked.epoch() = 0;
    asked.charge(2);  // it was on its way
    REQUIRE(asked.was_asked(3));
    CHECK(asked.is_asking(2));
  }
  SUBCASE("for a while") { asked.epoch() += 2; }
  asked.open();
  REQUIRE(asked.is_asking(0));
  CHECK(asked.gateway.charges == 0);
}

// Under a forgotten key the gateway would charge once more.
TEST_CASE("what waits for a worker until its key is forgotten is looked up, and not charged") {
  MarketOptions options;
  options.gateway_key_life_ms = 200;
  AskedGateway asked{options};
  asked.refund(1);
  REQUIRE(asked.node.eventually([&] { return asked.gateway.refunds == 1; }));
  asked.charge(2);
  REQUIRE(asked.node.eventually([&] { return asked.gauges.gateway_queue == 2; }));
  std::this_thread::sleep_for(std::chrono::milliseconds{200});  // the key's life
  asked.open();
  REQUIRE(asked.is_asking(0));
  CHECK(asked.gateway.look_ups == 1);
  CHECK(asked.gateway.charges == 0);
}

// Its own key is wrong, and no other node's need be: the next leader may charge the same payment.
TEST_CASE("that the gateway turns this node away is no news for the next leader, nor is a repeat") {
  struct WrongKey final : PaymentGateway {
    ChargeOutcome charge(const Order::ChargeCard&) override { return Misconfigured{"401"}; }
    LookUpOutcome look_up(const Order::ChargeCard&) override { return NothingKnown{}; }
    RefundOutcome refund(const Order::GiveBack&) override { return Unknown{"401"}; }
    AmountLimits limits() const override { return {}; }
  } gateway;
  TestNode node;
  ActorThreads threads{1};
  caf::scoped_actor shard{threads.system()};
  MarketOptions options;
  MarketGauges gauges;
  constexpr Epoch epoch = 7;
  Runtime runtime{node.runtime().clock, options, node.journal(), gauges};
  runtime.shard_actors.assign(options.shard_count, caf::actor{shard});
  for (auto& led_under : runtime.epochs) led_under = epoch;
  const auto actor = spawn_gateway_actor(threads.system(), runtime, options, gauges, gateway, {});

  const auto order = OrderId::mint(1'000, Slot{7}, 1);
  const Order::ChargeCard charge{.payment = PaymentId::mint(1'000, Slot{7}, 1),
                                 .amount = Money{100},
                                 .token = "tok_visa",
                                 .started_at = runtime.clock.now_ms()};
  for (int time = 1; time <= 2; ++time) {
    caf::anon_send(actor, AskGateway{order, charge});
    shard->receive([&](const Ask<Order>& told) {
      CHECK(std::holds_alternative<Order::SettlePayment>(told.command));
      CHECK(told.epoch == epoch);
    });
  }
  shard->request(actor, caf::infinite, Stop{}).receive([](Stopped) {}, [](const caf::error&) {});
}

// That one may have charged it a moment ago, and the gateway not tell it yet. Then the order would
// be off, and its buyer charged.
TEST_CASE("given another node led the shard until now, then nothing known is not believed yet") {
  ForgottenCharge asked{/*has_others=*/true};
  const DurationMs lag_ms = asked.options.look_up_lag_ms;
  asked.turns.pass(2 * lag_ms);
  for (const Epoch epoch : {Epoch{7}, Epoch{9}}) {
    CAPTURE(epoch);
    asked.told = 0;
    for (auto& led_under : asked.runtime.epochs) led_under = epoch;
    asked.ask(Order::LookUp{asked.charge});
    CHECK(asked.told == 0);
    asked.turns.pass(lag_ms);
    asked.ask(Order::LookUp{asked.charge});
    CHECK(asked.told == 0);  // the other one may not have known for a while that it leads no longer
    asked.turns.pass(lag_ms);
    asked.ask(Order::LookUp{asked.charge});
    CHECK(asked.told == 1);
  }
}

// A charge may be carried out at the end of its attempt, and is found only a while after that.
TEST_CASE("given an attempt that took long, then nothing known is not believed before its time") {
  ForgottenCharge asked;
  const DurationMs lag_ms = asked.options.look_up_lag_ms;
  asked.gateway.while_charging = [&] {
    dynamic_cast<caf::scheduler::test_coordinator&>(asked.turns.system().scheduler())
        .advance_time(std::chrono::milliseconds{lag_ms});
  };
  asked.ask(asked.charge);
  asked.told = 0;  // that its outcome is not known
  asked.ask(Order::LookUp{asked.charge});
  CHECK(asked.told == 0);
  asked.turns.pass(lag_ms);
  asked.ask(Order::LookUp{asked.charge});
  CHECK(asked.told == 1);
}

// One Retry-After emptied the line: all were told that nothing is known, and came again in waves.
TEST_CASE("given a gateway that wants to be left alone, then who waits is charged behind that") {
  ForgottenCharge asked;
  asked.tire(5'000);
  for (std::uint64_t number = 1; number <= 100; ++number) asked.ask(asked.another(number));
  CHECK(asked.gateway.charges == 0);
  asked.turns.pass(5'000);
  CHECK(asked.gateway.charges == 100);
}

// All that was remembered was forgotten at each round of reminders, and no ticket came free.
TEST_CASE("given more open payments than there is room for, then each is let go in time") {
  MarketOptions options;
  options.gateway_queue_max = options.gateway_workers = 2;
  ForgottenCharge asked{/*has_others=*/false, options};
  asked.tire(10 * options.let_go_after_ms);
  const auto remind_all = [&] {
    for (std::uint64_t number = 1; number <= 10; ++number) asked.ask(asked.another(number));
  };
  remind_all();
  CHECK(asked.let_go.empty());
  asked.turns.pass(options.let_go_after_ms);
  remind_all();
  CHECK(asked.let_go.size() == 10);
}

TEST_CASE("given a long wait in line, then one unclear answer does not end the order early") {
  ForgottenCharge asked;
  const DurationMs long_ms = asked.options.let_go_after_ms;
  asked.tire(long_ms);
  asked.gateway.does_answer = true;
  asked.ask(asked.charge);
  asked.turns.pass(long_ms);
  REQUIRE(asked.gateway.charges == 1);
  CHECK(std::ranges::none_of(asked.let_go, &Order::LetGo::at_once));
  asked.turns.pass(long_ms);
  asked.ask(asked.charge);
  CHECK(std::ranges::any_of(asked.let_go, &Order::LetGo::at_once));
}

TEST_CASE("what was true of one lead of a shard is refused by another") {
  TestNode node;
  const auto order = OrderId::mint(1'000, Slot{7}, 1);
  const auto asked_under = [&](Epoch wanted) {
    std::promise<Answered<Seen<Order>>> heard;
    Ask<Order> ask{order, Order::LetGo{}, {}, {}, [&](Answered<Seen<Order>> answer) {
                     heard.set_value(std::move(answer));
                   }};
    ask.options.deadline = node.runtime().clock.now_ms() + 60'000;
    ask.epoch = wanted;
    caf::anon_send(node.runtime().shard_actor(order.slot()), std::move(ask));
    return heard.get_future().get();
  };
  REQUIRE(rejection_of(asked_under(0)) == Rejection::not_found);
  // It has answered, so it is open.
  const auto epoch = node.runtime().epochs[node.runtime().shards.shard_of(order.slot())].load();
  CHECK(rejection_of(asked_under(epoch)) == Rejection::not_found);
  CHECK(std::get<Failure>(asked_under(epoch + 1).error().why) == Failure::unavailable);
}

}  // namespace gateway_actor_test
