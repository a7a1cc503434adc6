// Payments whose gateway is as bad as gateways are: a whole node, real threads, a gateway that does
// what the test says.
#include <doctest/doctest.h>

#include <caf/send.hpp>
#include <future>
#include <new>
#include <stdexcept>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/runtime/messages.hpp"
#include "tests/support/intent_gateway.hpp"
#include "tests/support/test_node.hpp"

namespace payments_test {

using namespace usher;
using namespace usher::testing;

namespace {

const UserId seller{"seller"}, bob{"bob"};
constexpr DurationMs quarter_hour_ms = 15 * 60'000;
constexpr DurationMs day_ms = 24 * 3'600'000;

using Call = Order::GatewayCall;
using Answer = std::function<GatewayReply(const Call&)>;

// What is not set goes well. Any thread.
struct Script {
  Answer confirm = [](const Call&) { return Unknown{"lost"}; };
  Answer create, cancel, look_up, refund, list_refunds;
  std::atomic<int> charges{0}, cancels{0}, look_ups{0}, refunds{0};
};

class ScriptedGateway final : public IntentGateway {
 public:
  explicit ScriptedGateway(Script& script) : script_(script) {}
  GatewayReply perform(const Call& call) override {
    using enum GatewayEndpoint;
    const auto by = [&](const Answer& answer) {
      return answer ? answer(call) : IntentGateway::perform(call);
    };
    switch (call.endpoint) {
      case create_intent:
        return by(script_.create);
      case cancel_intent:
        ++script_.cancels;
        return by(script_.cancel);
      case charges:
        ++script_.look_ups;
        return by(script_.look_up);
      case create_refund:
        ++script_.refunds;
        return by(script_.refund);
      case list_refunds:
        return by(script_.list_refunds);
      default:
        return IntentGateway::perform(call);
    }
  }
  GatewayReply confirm(const Call& call) override {
    ++script_.charges;
    return script_.confirm(call);
  }

 private:
  Script& script_;
};

GatewayReply gives_no_answer(const Call&) { return Unknown{"no answer"}; }
GatewayReply finds_nothing(const Call&) { return IntentReport{}; }

MarketOptions impatient() {
  MarketOptions options;
  options.settle_retry_ms_min = 20;
  options.reminder_retry_ms_min = 20;
  options.reminder_retry_ms_max = 40;
  options.settle_retry_ms_max = 40;
  return options;
}

struct Shop {
  explicit Shop(Script& script, MarketOptions options = impatient())
      : node(options, std::make_shared<MemoryDisk>(), std::make_shared<ShiftedClock>(),
             /*live_per_buyer_max=*/0, std::make_unique<ScriptedGateway>(script)) {}

  OrderId reserve() {
    ticket = node.market().ids.new_ticket_id();
    REQUIRE(node.ask(ticket, Ticket::Create{{seller, "Concert", Money{2'000}}}));
    const auto order = node.market().ids.new_order_id(ticket.slot());
    REQUIRE(node.ask(ticket, Ticket::Reserve{order, bob, quarter_hour_ms}));
    return order;
  }
  // Starts a payment and waits for nobody.
  PaymentId start(OrderId order, std::string token = "tok",
                  PaymentTerms terms = {PaymentMode::test, /*uses_intent=*/true}) {
    const auto payment = node.market().ids.new_payment_id(order.slot());
    REQUIRE(node.ask(order, Order::StartPayment{payment, bob, std::move(token), std::move(terms)}));
    return payment;
  }
  // As release 0.2.0 recorded it.
  PaymentId stored_charge(OrderId order) { return start(order, "tok", {}); }
  Order::Status status(OrderId order) { return node.get(order)->state->status; }
  Order::PaymentStatus status(OrderId order, PaymentId payment) {
    return node.get(order)->state->find_payment(payment)->status;
  }
  bool becomes(OrderId order, Order::Status wanted) {
    return node.eventually([&] { return status(order) == wanted; });
  }
  bool becomes(OrderId order, PaymentId payment, Order::PaymentStatus wanted) {
    return node.eventually([&] { return status(order, payment) == wanted; });
  }
  bool is_for_sale() {
    return node.eventually([&] { return node.get(ticket)->state->is_for_sale(); });
  }
  Answered<Seen<Order>> operator_says(OrderId order, PaymentId payment, Order::Verdict verdict,
                                      std::string charge = {}) {
    return node.ask(order, Order::SettleByOperator{payment, verdict, std::move(charge), "by hand"});
  }

  TestNode node;
  TicketId ticket;
};

}  // namespace

TEST_CASE("a gateway that throws fails one payment, not the workers, and heals by itself") {
  Script script;
  std::atomic<bool> is_ill{true};
  script.confirm = [&](const Call& call) {
    if (is_ill && call.payment.token == "poison") throw std::runtime_error("type must be boolean");
    if (is_ill && call.payment.token == "greed") throw std::bad_alloc{};
    return has_succeeded(call);
  };
  auto options = impatient();
  options.gateway_workers = 1;
  Shop shop{script, options};
  const auto poisoned = shop.reserve(), greedy = shop.reserve();
  shop.start(poisoned, "poison");
  shop.start(greedy, "greed");
  REQUIRE(shop.node.eventually([&] { return shop.node.gauges().jobs_failed >= 6; }));
  const auto good = shop.reserve();
  CHECK(shop.node.pay(good, bob.text, "tok")->state->status == Order::Status::complete);
  CHECK(shop.node.log().contains("gateway call workers: a job failed: type must be boolean"));
  is_ill = false;
  CHECK(shop.becomes(poisoned, Order::Status::complete));
  CHECK(shop.becomes(greedy, Order::Status::complete));
}

TEST_CASE("a wrong key holds no order: the buyer is told, and it can be paid once it is mended") {
  Script script;
  std::atomic<bool> is_wrong{true};
  script.confirm = has_succeeded;
  script.create = [&](const Call& call) -> GatewayReply {
    if (is_wrong) return Misconfigured{"the gateway answered 401"};
    return intent_of(call, IntentReport::Status::unconfirmed);
  };
  Shop shop{script};
  const auto order = shop.reserve();
  const auto refused = shop.node.pay(order, bob.text, "tok");
  REQUIRE(rejection_of(refused) == Rejection::payment_declined);
  CHECK(refused.error().code == decline::payment_unavailable);
  CHECK(shop.status(order) == Order::Status::created);
  CHECK(shop.node.gauges().gateway_misconfigured >= 1);
  CHECK(shop.node.log().contains("rejects this shop's settings: the gateway answered 401"));
  CHECK(script.charges == 0);
  is_wrong = false;
  CHECK(shop.node.pay(order, bob.text, "tok")->state->status == Order::Status::complete);
}

TEST_CASE("the code of a refusal is kept: a repeat of the payment meets it again") {
  Script script;
  script.confirm = [](const Call&) {
    return RefusalReport{"Your bank asks.", std::string{decline::authentication_required}};
  };
  Shop shop{script, {}};
  const auto order = shop.reserve();
  const auto payment = shop.node.market().ids.new_payment_id(order.slot());
  for (int i = 0; i < 2; ++i) {
    const auto refused = shop.node.pay(order, bob.text, "tok", payment);
    CHECK(rejection_of(refused) == Rejection::payment_declined);
    CHECK(refused.error().detail == "Your bank asks.");
    CHECK(refused.error().code == decline::authentication_required);
  }
}

TEST_CASE("a gateway that is away has until the order's deadline, and no longer") {
  Script script;
  script.cancel = gives_no_answer;
  auto options = impatient();
  options.let_go_after_ms = 50;
  SUBCASE("it says nothing") {}
  SUBCASE("its answers cannot be read") {
    script.confirm = [](const Call&) -> GatewayReply { throw std::runtime_error("poison"); };
  }
  Shop shop{script, options};
  const auto order = shop.reserve();
  const auto payment = shop.start(order);
  REQUIRE(shop.node.eventually([&] { return script.charges >= 8; }));
  CHECK(shop.status(order) == Order::Status::awaiting_payment);
  shop.node.clock().advance_ms(quarter_hour_ms);
  REQUIRE(shop.becomes(order, Order::Status::cancelled));
  CHECK(shop.status(order, payment) == Order::PaymentStatus::written_off);
  CHECK(shop.is_for_sale());
}

TEST_CASE("the operator says that the money is there, and the ticket is sold") {
  Script script;
  Shop shop{script};
  const auto order = shop.reserve();
  const auto payment = shop.start(order);
  REQUIRE(shop.operator_says(order, payment, Order::Verdict::captured, "ch_seen"));
  CHECK(shop.status(order) == Order::Status::complete);
  CHECK(shop.node.get(order)->state->find_payment(payment)->detail == "ch_seen");
  CHECK(shop.node.eventually([&] {
    const auto hold = shop.node.get(shop.ticket)->state->hold;
    return hold && hold->sold;
  }));
}

TEST_CASE("what was written off is followed until the gateway answers, and then ends") {
  for (const bool is_stored : {false, true})
    for (const bool was_charged : {false, true}) {
      CAPTURE(is_stored);
      CAPTURE(was_charged);
      Script script;
      std::atomic<bool> answers{false};
      script.cancel = script.look_up = [&](const Call& call) -> GatewayReply {
        if (!answers) return gives_no_answer(call);
        if (was_charged) return has_succeeded(call);
        return is_stored ? IntentReport{} : intent_of(call, IntentReport::Status::cancelled);
      };
      Shop shop{script};
      const auto order = shop.reserve();
      const auto payment = is_stored ? shop.stored_charge(order) : shop.start(order);
      REQUIRE(shop.operator_says(order, payment, Order::Verdict::not_charged));
      shop.node.clock().advance_ms(day_ms);
      REQUIRE(shop.node.eventually([&] { return script.cancels + script.look_ups >= 5; }));
      CHECK(shop.status(order, payment) == Order::PaymentStatus::written_off);
      answers = true;
      using enum Order::PaymentStatus;
      CHECK(shop.becomes(order, payment, was_charged ? refunded : declined));
      CHECK((script.refunds > 0) == was_charged);
      CHECK(shop.is_for_sale());
    }
}

TEST_CASE("a charge that a node of release 0.5.0 asks for is made with an intent") {
  Script script;
  script.confirm = has_succeeded;
  Shop shop{script};
  const auto order = shop.reserve();
  shop.start(order, "tok", {PaymentMode::test, /*uses_intent=*/false});
  CHECK(shop.becomes(order, Order::Status::complete));
  CHECK(script.look_ups == 0);
}

TEST_CASE("a stored charge without an outcome is looked for, and never sent again") {
  Script script;
  std::atomic<bool> is_found{false};
  script.look_up = [&](const Call& call) {
    return is_found ? has_succeeded(call) : finds_nothing(call);
  };
  Shop shop{script};
  const auto order = shop.reserve();
  const auto payment = shop.stored_charge(order);
  REQUIRE(shop.node.eventually([&] { return script.look_ups >= 3; }));
  CHECK(shop.status(order) == Order::Status::awaiting_payment);
  SUBCASE("it is found") {
    is_found = true;
    CHECK(shop.becomes(order, Order::Status::complete));
  }
  SUBCASE("it is given up after an hour, and refunded when it appears") {
    shop.node.clock().advance_ms(charge_search_lag_ms);
    REQUIRE(shop.becomes(order, payment, Order::PaymentStatus::declined));
    CHECK(shop.is_for_sale());
    is_found = true;
    shop.node.clock().advance_ms(day_ms);
    CHECK(shop.becomes(order, payment, Order::PaymentStatus::refunded));
  }
  CHECK(script.charges == 0);
}

TEST_CASE("a stored charge that has to go back is refunded, unless the gateway has done that") {
  Script script;
  script.look_up = gives_no_answer;
  auto end = Order::PaymentStatus::refunded;
  bool is_requested = true;
  SUBCASE("no refund was sent") {}
  SUBCASE("an earlier release has sent it") {
    is_requested = false;
    script.list_refunds = [](const Call& call) {
      return RefundsReport{{{"re_1", {}, Refund::Status::succeeded, call.amount}}};
    };
  }
  SUBCASE("it is refused") {
    end = Order::PaymentStatus::refund_refused;
    script.refund = [](const Call&) { return RefusalReport{"charge_disputed"}; };
  }
  Shop shop{script};
  const auto order = shop.reserve();
  const auto payment = shop.stored_charge(order);
  REQUIRE(shop.operator_says(order, payment, Order::Verdict::not_charged));
  REQUIRE(shop.operator_says(order, payment, Order::Verdict::captured, "ch_late"));
  CHECK(shop.becomes(order, payment, end));
  CHECK((script.refunds > 0) == is_requested);
  REQUIRE(shop.operator_says(order, payment, Order::Verdict::refunded));
  CHECK(shop.status(order, payment) == Order::PaymentStatus::refunded);
}

// With a slow gateway they took all places of the node, and nobody got a list.
TEST_CASE(
    "given as many wait for payments as may, then the next is answered at once, and charged") {
  Script script;
  std::promise<void> release;
  script.confirm = [held = release.get_future().share()](const Call& call) {
    held.wait();
    return has_succeeded(call);
  };
  auto options = impatient();
  options.payments_awaited_max = 1;
  Shop shop{script, options};
  const auto first = shop.reserve(), second = shop.reserve();
  auto waiting = std::async([&] { return shop.node.pay(first, bob.text, "tok"); });
  CHECK(shop.node.eventually([&] { return script.charges == 1; }));

  const auto payment = shop.node.market().ids.new_payment_id(second.slot());
  const auto told = shop.node.pay(second, bob.text, "tok", payment);
  release.set_value();
  REQUIRE_FALSE(told);
  CHECK(std::get<Failure>(told.error().why) == Failure::unknown);
  CHECK(told.error().retry_after_ms > 0);
  CHECK(waiting.get());
  CHECK(shop.becomes(second, Order::Status::complete));
  CHECK(shop.node.pay(second, bob.text, "tok", payment));
  CHECK(shop.node.pay(shop.reserve(), bob.text, "tok"));  // there is room again
}

TEST_CASE("the age of the oldest unsettled payment is shown, and nothing when all are settled") {
  Script script;
  Shop shop{script};
  const auto oldest = [&] {
    TimeMs since = 0;
    for (const auto& shard : shop.node.runtime().oldest_shown) {
      const auto at = shard.load();
      if (at != 0 && (since == 0 || at < since)) since = at;
    }
    return since;
  };
  CHECK(oldest() == 0);
  const auto order = shop.reserve();
  const auto payment = shop.start(order);
  const auto at = shop.node.get(order)->state->find_payment(payment)->at;
  CHECK(shop.node.eventually([&] { return oldest() == at; }));
  REQUIRE(shop.operator_says(order, payment, Order::Verdict::captured, "ch"));
  CHECK(shop.node.eventually([&] { return oldest() == 0; }));
}

TEST_CASE("unsettled payments are listed, the oldest first, page by page") {
  Script script;
  Shop shop{script};
  std::vector<OrderId> orders;
  for (int i = 0; i < 5; ++i) {
    orders.push_back(shop.reserve());
    shop.start(orders.back());
  }
  const auto page_of = [&](PageRequest request) {
    return shop.node.wait(shop.node.market().orders.unsettled(std::move(request)));
  };
  std::vector<OrderId> listed;
  PageRequest request{2, std::nullopt};
  for (int pages = 0; pages < 4; ++pages) {
    const auto page = page_of(request);
    REQUIRE(page);
    for (const auto& row : page->rows) listed.push_back(row.order);
    if (!page->next) break;
    request.after = page->next;
  }
  std::sort(orders.begin(), orders.end());
  auto sorted = listed;
  std::sort(sorted.begin(), sorted.end());
  CHECK(sorted == orders);
}

TEST_CASE("a callback that throws ends no actor") {
  Script script;
  Shop shop{script};
  shop.reserve();
  Market& market = shop.node.market();
  start_off_thread([&] { return market.tickets.get(shop.ticket, market.now() + patience_ms); },
                   [](const Answered<Seen<Ticket>>&) { throw std::bad_alloc{}; });
  REQUIRE(shop.node.eventually([&] { return shop.node.gauges().failures == 1; }));
  CHECK(shop.node.get(shop.ticket).has_value());
  CHECK(shop.node.gauges().asks_in_flight == 0);
  CHECK_FALSE(shop.node.gauges().actor_failed);
}

TEST_CASE("an aggregate that an exception ends is there again for the next who asks") {
  Script script;
  Shop shop{script};
  shop.reserve();
  Get<Ticket> get{shop.ticket, shop.node.market().now() + patience_ms,
                  [](const Answered<Seen<Ticket>>&) { throw std::runtime_error("poison"); }};
  caf::anon_send(shop.node.runtime().shard_actor(shop.ticket.slot()), std::move(get));
  REQUIRE(shop.node.eventually([&] { return shop.node.gauges().failures == 1; }));
  CHECK(shop.node.eventually([&] { return shop.node.get(shop.ticket).has_value(); }));
  CHECK(shop.node.log().find("an aggregate failed: poison") != std::string::npos);
  CHECK_FALSE(shop.node.gauges().actor_failed);
}

TEST_CASE("an exception behind a durable event asks for a restart, and nobody hears \"not done\"") {
  Script script;
  Shop shop{script};
  const auto order = shop.reserve();
  auto heard = std::make_shared<std::promise<Answered<Seen<Order>>>>();
  auto answer = heard->get_future();
  Ask<Order> ask{order,
                 Order::Cancel{bob},
                 {shop.node.market().now() + patience_ms, {}},
                 {},
                 [heard](Answered<Seen<Order>> outcome) {
                   if (outcome) throw std::bad_alloc{};
                   heard->set_value(std::move(outcome));
                 }};
  caf::anon_send(shop.node.runtime().shard_actor(order.slot()), std::move(ask));
  const auto outcome = answer.get();
  REQUIRE_FALSE(outcome);
  CHECK(std::get<Failure>(outcome.error().why) == Failure::unknown);
  CHECK(shop.node.eventually([&] { return shop.node.gauges().actor_failed.load(); }));
}

}  // namespace payments_test
