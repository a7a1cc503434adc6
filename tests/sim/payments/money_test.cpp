// The seeded simulation of payments: three nodes that crash and are partitioned, a gateway that
// loses and delays calls, challenges, refunds, disputes, and webhooks that are late, repeated or
// absent. At the end the gateway's ledger must match the tickets sold.
// USHER_PAYMENT_SEEDS sets the number of seeds.
#include <doctest/doctest.h>

#include <cstdlib>
#include <map>
#include <set>

#include "actors/market/sales/checkout.hpp"
#include "actors/market/sales/order_service.hpp"
#include "tests/sim/payments/shop_cluster.hpp"

namespace money_test {

using namespace usher;
using namespace usher::sim;
using Call = Order::GatewayCall;
using Bug = decltype(ModelGateway::intercept);

constexpr auto ignored = [](const auto&) {};

class Sale {
 public:
  explicit Sale(Seed seed, Bug bug = {}) : has_webhooks_(seed % 3 != 0), shop_(seed, 3) {
    shop_.options.payouts = seed % 4 != 0;
    shop_.options.fee_basis_points = 500;
    shop_.gateway.intercept = std::move(bug);
    if (seed % 2 == 0) shop_.gateway.rate_limits = {25, 100};
  }

  // Returns the checks that failed.
  std::set<std::string> run() {
    shop_.start_all();
    shop_.pass(3'000);
    shop_.onboard_seller();
    for (int i = 0; i < 30; ++i)
      tickets_.push_back(shop_.list_ticket(Money{shop_.dice.between(100, 9'999)}));
    shop_.gateway.faults_one_in = 2 + shop_.dice.below(5);
    for (int tick = 0; tick < 600; ++tick) {
      disturb();
      act();
      shop_.advance_clocks(ShopCluster::tick_ms);
      shop_.run(shop_.dice.below(200));  // stops in the middle of any exchange
    }
    settle();
    return check();
  }

  std::map<std::string, int> seen;

 private:
  void disturb() {
    if (!shop_.dice.one_in(50)) return;
    shop_.start_all();
    shop_.reconnect();
    Member& member = *shop_.dice.any_of(shop_.members);
    if (shop_.dice.one_in(2)) return;
    if (member.node->gauges().shards_led > 0) ++seen["leader lost"];
    if (shop_.dice.one_in(2)) return shop_.isolate(member);
    shop_.crash(member);
  }

  template <class T>
  T recent(const std::vector<T>& values) {
    return values[values.size() - 1 - shop_.dice.below(std::min<std::size_t>(values.size(), 6))];
  }

  void act() {
    Dice& dice = shop_.dice;
    if (dice.one_in(4))
      reserve_ticket(shop_.market(), dice.any_of(tickets_), the_buyer, 2'000,
                     {{}, shop_.deadline()}, [this](const Answered<Reservation>& made) {
                       if (made) orders_.push_back(made->order);
                     });
    if (orders_.empty()) return;
    if (dice.one_in(3)) pay(recent(orders_));
    if (dice.one_in(15))
      shop_.market().orders.ask(recent(orders_), Order::Cancel{the_buyer}, {shop_.deadline(), {}},
                                ignored);
    if (dice.one_in(15)) refund(dice.any_of(orders_));
    if (dice.one_in(10) && !challenges_.empty()) {
      const PaymentLocation at = recent(challenges_);
      shop_.gateway.finish_challenge(at.payment, dice.one_in(2));
      if (dice.one_in(2)) shop_.payments().sync(at, SyncTopic::payment, shop_.deadline(), ignored);
    }
    if (dice.one_in(150) && !paid_.empty())
      shop_.gateway.refund_in_dashboard(recent(paid_), Money{50});
    if (dice.one_in(100) && !paid_.empty()) shop_.gateway.open_dispute(recent(paid_));
    if (dice.one_in(20)) shop_.gateway.finish_something();
    if (dice.one_in(4) && has_webhooks_ && !shop_.gateway.webhooks.empty()) deliver_webhook();
  }

  void pay(OrderId order) {
    const std::vector<std::string> cards{"pm_visa", "pm_declined", "pm_challenge", "pm_challenge",
                                         "pm_processing"};
    const PaymentId payment = shop_.market().ids.new_payment_id(order.slot());
    const std::string card = shop_.dice.any_of(cards);
    shop_.market().orders.pay(order, {payment, the_buyer, card}, {shop_.deadline(), {}},
                              [this, order, payment](const Answered<Seen<Order>>& answer) {
                                if (!answer) return;
                                if (answer->state->challenged_payment())
                                  return challenges_.push_back({order, payment});
                                paid_.push_back(payment);
                              });
  }

  void refund(OrderId order) {
    const RefundRequest request{shop_.new_refund_id(), the_seller, {}, shop_.dice.one_in(2)};
    shop_.payments().refund(order, request, shop_.deadline(), ignored);
  }

  // A webhook stays in the list until it is acknowledged, and sometimes longer.
  void deliver_webhook() {
    auto& webhooks = shop_.gateway.webhooks;
    std::swap(webhooks[shop_.dice.below(webhooks.size())], webhooks.back());
    const auto webhook = webhooks.back();
    if (!shop_.dice.one_in(3)) webhooks.pop_back();
    const auto retry_if_failed = [&webhooks, webhook](const auto& answer) {
      if (!answer && std::holds_alternative<Failure>(answer.error().why))
        webhooks.push_back(webhook);
    };
    PaymentService* payments = &shop_.payments();
    const TimeMs deadline = shop_.deadline();
    payments->locate(webhook.reference, deadline, [=](const Answered<PaymentLocation>& found) {
      if (!found) return retry_if_failed(found);
      payments->sync(*found, webhook.topic, deadline, retry_if_failed);
    });
  }

  // Without webhooks, reconciliation brings refunds and disputes; intents settle by polling.
  void catch_up() {
    while (shop_.gateway.finish_something()) continue;
    for (int i = 0; i < 2'000 && has_webhooks_ && !shop_.gateway.webhooks.empty(); ++i) {
      deliver_webhook();
      shop_.pass(10, 10);
    }
    for (const OrderRow& row : shop_.orders())
      if (const auto* paid = row.state.captured_payment(); paid && !has_webhooks_)
        for (const auto topic : {SyncTopic::refunds, SyncTopic::disputes})
          static_cast<void>(shop_.sync({row.id, paid->id}, topic));
    shop_.pass(4'000);
  }

  void settle() {
    shop_.gateway.faults_one_in = 0;
    shop_.start_all();
    shop_.reconnect();
    shop_.pass(12'000);
    catch_up();
    // The seller repeats refunds that failed, and stale tabs try to pay.
    for (const OrderRow& row : shop_.orders())
      if (const auto* paid = row.state.captured_payment(); paid && !paid->refunds.empty())
        refund(row.id);
    shop_.pass(2'000);
    for (const PaymentLocation& at : challenges_) shop_.gateway.finish_challenge(at.payment, true);
  }

  void count(const Order::State& order) {
    for (const auto& returned : order.returns) ++seen[returned.relisted ? "relisted" : "voided"];
    for (const auto& payment : order.payments) {
      if (payment.status == Order::PaymentStatus::refunded) ++seen["late money returned"];
      if (payment.code == "authentication_required") ++seen["challenge abandoned"];
      if (payment.reversed > Money{}) ++seen["transfer reversed separately"];
      for (const auto& each : payment.refunds) {
        if (each.status == Refund::Status::failed) ++seen["refund failed"];
        if (each.origin == Refund::Origin::dashboard) ++seen["dashboard refund"];
      }
      for (const auto& dispute : payment.disputes)
        if (dispute.status == Dispute::Status::lost) ++seen["dispute lost"];
    }
  }

  std::set<std::string> check() {
    std::set<std::string> failed;
    std::map<OrderId, std::int64_t> kept, with_seller;
    for (const auto& [payment, entry] : shop_.gateway.ledger) {
      if (!entry.is_final()) failed.insert("payable intent");
      kept[entry.order] += entry.kept();
      if (entry.has_transfer && entry.intent.status == IntentReport::Status::succeeded)
        with_seller[entry.order] += entry.intent.amount.minor - entry.reversed.minor;
    }
    std::map<OrderId, std::int64_t> holders;
    for (const TicketId& id : tickets_)
      if (const auto ticket = shop_.ticket(id); ticket.hold && ticket.hold->sold)
        holders[ticket.hold->order] = ticket.listing.price.minor;
    for (const OrderRow& row : shop_.orders()) {
      const Order::State& order = row.state;
      count(order);
      const bool is_void = !order.returns.empty() && !order.returns[0].relisted;
      const std::int64_t sold = is_void ? 0 : holders[row.id];
      if (sold > 0) ++seen["sold"];
      if (kept[row.id] != sold) failed.insert("money");
      kept.erase(row.id);
      if (shop_.options.payouts && with_seller[row.id] != sold) failed.insert("transfers");
      if (order.amounts().net.minor + order.amounts().fee.minor != sold) failed.insert("totals");
      if (!order.has_ended() || Order::reminders(order).size() > 1) failed.insert("unsettled");
    }
    if (!kept.empty()) failed.insert("intent without an order");
    if (const auto finding = shop_.verify(); !finding.empty()) failed.insert(finding);
    return failed;
  }

  bool has_webhooks_;
  std::vector<TicketId> tickets_;
  std::vector<OrderId> orders_;
  std::vector<PaymentLocation> challenges_;
  std::vector<PaymentId> paid_;
  ShopCluster shop_;  // last: its callbacks use the members above
};

bool is_caught(const std::string& check, const Bug& bug) {
  for (Seed seed = 1; seed <= 30; ++seed)
    if (Sale{seed, bug}.run().contains(check)) return true;
  return false;
}

TEST_CASE("money captured minus money returned equals the price of the tickets sold") {
  const char* wanted = std::getenv("USHER_PAYMENT_SEEDS");
  const Seed seeds = wanted ? std::stoull(wanted) : 40;
  std::map<std::string, int> seen;
  for (Seed seed = 1; seed <= seeds; ++seed) {
    Sale sale{seed};
    for (const auto& check : sale.run()) FAIL_CHECK("seed " << seed << ": " << check);
    for (const auto& [what, times] : sale.seen) seen[what] += times;
  }
  std::string summary;
  for (const auto& [what, times] : seen) summary += what + ": " + std::to_string(times) + "; ";
  MESSAGE(summary);
  CHECK(seen.size() == 10);  // every counted case has occurred
}

TEST_CASE("seeded bug: an intent is taken as cancelled without cancelling it") {
  CHECK(is_caught("money", [](const Call& call, const auto& execute) -> GatewayReply {
    if (call.endpoint != GatewayEndpoint::cancel_intent) return execute(call);
    return IntentReport{call.payment.intent.id, IntentReport::Status::cancelled};
  }));
}

TEST_CASE("seeded bug: a challenge is taken as a success") {
  CHECK(is_caught("money", [](const Call& call, const auto& execute) {
    GatewayReply reply = execute(call);
    auto* intent = std::get_if<IntentReport>(std::get_if<GatewayReport>(&reply));
    if (intent && intent->status == IntentReport::Status::requires_action)
      *intent = {intent->id, IntentReport::Status::succeeded, intent->amount, {}, "ch_none"};
    return reply;
  }));
}

TEST_CASE("seeded bug: a refund without a reply is taken as done") {
  CHECK(is_caught("money", [](const Call& call, const auto& execute) -> GatewayReply {
    GatewayReply reply = execute(call);
    if (call.endpoint != GatewayEndpoint::create_refund || !std::holds_alternative<Unknown>(reply))
      return reply;
    return RefundsReport{{{"re_none", call.refund, Refund::Status::succeeded, call.amount}}};
  }));
}

TEST_CASE("seeded bug: disputes are ignored") {
  CHECK(is_caught("money", [](const Call& call, const auto& execute) -> GatewayReply {
    if (call.endpoint == GatewayEndpoint::list_disputes) return DisputesReport{};
    return execute(call);
  }));
}

TEST_CASE("seeded bug: a refund leaves the transfer with the seller") {
  CHECK(is_caught("transfers", [](Call call, const auto& execute) {
    for (auto& refund : call.payment.refunds) refund.reverses_transfer = false;
    return execute(call);
  }));
}

}  // namespace money_test
