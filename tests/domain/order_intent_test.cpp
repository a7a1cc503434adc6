// Intents, refunds, disputes and payouts of one order (O6, O7).
#include <doctest/doctest.h>

#include "actors/market/domain/ledger/seller.hpp"
#include "tests/domain/order_examples.hpp"

namespace order_intent_test {

using namespace usher;
using namespace usher::test;
using Endpoint = GatewayEndpoint;
using Calls = std::vector<Endpoint>;
using Reported = IntentReport::Status;
using RefundStatus = Refund::Status;

constexpr DurationMs challenge_ms = 600'000;

RefundId refund_id(std::uint64_t number) { return RefundId::mint(1'000'000, slot, 500 + number); }

struct Story {
  // Returns the gateway calls that the command causes.
  Calls run(const Order::Command& command) {
    const auto decided = Order::decide(&order, command, now);
    REQUIRE(decided.has_value());
    order = *evolved<Order>(order, decided->events);
    Calls calls;
    for (const auto& effect : decided->effects)
      if (const auto* call = std::get_if<Order::GatewayCall>(&effect))
        calls.push_back(call->endpoint);
    return calls;
  }
  [[nodiscard]] Outcome<Order> when(const Order::Command& command) const {
    return Given<Order>{order}.when(command, now);
  }
  Calls start() {
    return run(Order::StartPayment{
        payment(1), bob, "pm_1", {PaymentMode::live, true, challenge_ms, "acct_1", Money{100}}});
  }
  Calls intent_is(Reported status, Endpoint endpoint = Endpoint::retrieve_intent) {
    return run(Order::Observe{
        payment(1), endpoint,
        IntentReport{"pi_1", status, price, "secret", "ch_1", "No.", "card_declined"}});
  }
  Calls confirm_as(Reported status) {
    start();
    intent_is(Reported::unconfirmed, Endpoint::create_intent);
    return intent_is(status, Endpoint::confirm_intent);
  }
  Calls refunds_are(std::vector<RefundReport> refunds) {
    return run(
        Order::Observe{payment(1), Endpoint::list_refunds, RefundsReport{std::move(refunds)}});
  }
  Calls dispute_is(Dispute::Status status) {
    return run(Order::Observe{payment(1), Endpoint::list_disputes,
                              DisputesReport{{{"dp_1", status, price}}}});
  }
  [[nodiscard]] const Order::Payment& first() const { return order.payments.at(0); }

  Order::State order = order_created.state();
  TimeMs now = 2'000;
};

struct Sold : Story {
  Sold() { confirm_as(Reported::succeeded); }
};

TEST_CASE_FIXTURE(Story,
                  "an intent is confirmed after its id is recorded, and a retry reads first") {
  CHECK(start() == Calls{Endpoint::create_intent});
  CHECK(intent_is(Reported::unconfirmed, Endpoint::create_intent) ==
        Calls{Endpoint::confirm_intent});
  CHECK(run(Order::Remind{ReminderName::settle}) == Calls{Endpoint::retrieve_intent});
  CHECK(intent_is(Reported::unconfirmed) == Calls{Endpoint::confirm_intent});
  CHECK(intent_is(Reported::unconfirmed, Endpoint::confirm_intent).empty());
}

TEST_CASE_FIXTURE(Story, "an intent that appears after its order ended is cancelled unconfirmed") {
  start();
  run(Order::LetGo{payment(1), true});
  CHECK(intent_is(Reported::unconfirmed, Endpoint::create_intent) ==
        Calls{Endpoint::cancel_intent});
}

TEST_CASE_FIXTURE(Story,
                  "a decline reopens the order, and the intent is cancelled until that works") {
  CHECK(confirm_as(Reported::declined) == Calls{Endpoint::cancel_intent});
  CHECK(order.status == Order::Status::created);
  CHECK(run(Order::Remind{ReminderName::poll}) == Calls{Endpoint::cancel_intent});
  intent_is(Reported::cancelled);
  CHECK(Order::reminders(order) == Order::reminders(order_created.state()));
}

TEST_CASE_FIXTURE(Story, "a challenge extends the hold once") {
  now = deadline - 1;
  confirm_as(Reported::requires_action);
  now += challenge_ms - 1;
  intent_is(Reported::requires_action);
  when(Order::LetGo{payment(1)}).then_nothing();
  CHECK(run(Order::Remind{ReminderName::expire}) == Calls{Endpoint::retrieve_intent});
  ++now;
  CHECK(run(Order::Remind{ReminderName::expire}) == Calls{Endpoint::cancel_intent});
  intent_is(Reported::cancelled);
  CHECK(order.status == Order::Status::cancelled);
  CHECK(first().code == "authentication_required");
  CHECK(first().intent.client_secret.empty());
}

TEST_CASE_FIXTURE(Story,
                  "after a failed challenge no payment starts until the intent is cancelled") {
  confirm_as(Reported::requires_action);
  CHECK(intent_is(Reported::declined) == Calls{Endpoint::cancel_intent});
  when(Order::StartPayment{payment(2), bob, "pm_2"}).then_rejected(Rejection::payment_in_flight);
  intent_is(Reported::cancelled);
  CHECK(order.status == Order::Status::created);
  CHECK(first().code == "card_declined");
}

TEST_CASE_FIXTURE(Story, "a buyer who leaves a challenge can pay once its intent is cancelled") {
  confirm_as(Reported::requires_action);
  when(Order::LeaveChallenge{{"stranger"}, payment(1)}).then_rejected(Rejection::not_owner);
  CHECK(run(Order::LeaveChallenge{bob, payment(1)}) == Calls{Endpoint::cancel_intent});
  when(Order::LeaveChallenge{bob, payment(1)}).then_nothing();
  when(Order::StartPayment{payment(2), bob, "pm_2"}).then_rejected(Rejection::payment_in_flight);
  SUBCASE("the gateway cancels it") {
    intent_is(Reported::cancelled);
    run(Order::StartPayment{payment(2), bob, "pm_2"});
    CHECK(order.status == Order::Status::awaiting_payment);
  }
  SUBCASE("it has succeeded meanwhile") {
    intent_is(Reported::succeeded);
    when(Order::StartPayment{payment(2), bob, "pm_2"}).then_rejected(Rejection::order_complete);
  }
}

TEST_CASE_FIXTURE(Story, "a challenge that alone keeps the order cannot be left") {
  confirm_as(Reported::requires_action);
  now = order.deadline;
  when(Order::LeaveChallenge{bob, payment(1)}).then_rejected(Rejection::payment_in_flight);
}

TEST_CASE_FIXTURE(Story,
                  "money that arrives after the buyer cancelled goes back with its transfer") {
  confirm_as(Reported::requires_action);
  CHECK(run(Order::Cancel{bob}) == Calls{Endpoint::cancel_intent});
  CHECK(first().code == "authentication_required");  // counts towards the decline limit
  CHECK(intent_is(Reported::succeeded) == Calls{Endpoint::create_refund});
  const Refund refund = first().refunds.at(0);
  CHECK(refund.reverses_transfer);
  refunds_are({{"re_1", refund.id, RefundStatus::succeeded, price}});
  CHECK(first().status == Order::PaymentStatus::refunded);
  refunds_are({{"re_1", refund.id, RefundStatus::failed, price}});
  CHECK(first().status == Order::PaymentStatus::refund_refused);
}

TEST_CASE_FIXTURE(Sold, "a ticket is refunded once, and taken back when the gateway accepts") {
  CHECK(run(Order::RequestRefund{refund_id(1)}) == Calls{Endpoint::create_refund});
  when(Order::RequestRefund{refund_id(2), true, {ticket_id}}).then_nothing();
  CHECK(run(Order::Remind{ReminderName::refund}) == Calls{Endpoint::list_refunds});
  CHECK(refunds_are({}) == Calls{Endpoint::create_refund});
  CHECK(order.returns.empty());
  for (const auto status : {RefundStatus::pending, RefundStatus::succeeded, RefundStatus::pending})
    CHECK(refunds_are({{"re_1", refund_id(1), status, price}}).empty());
  REQUIRE(first().refunds.size() == 1);
  CHECK(first().refunds[0].status == RefundStatus::succeeded);
  CHECK(order.returns.size() == 1);
  CHECK(order.amounts() == SaleAmounts{.gross = price, .refunded = price});
}

TEST_CASE_FIXTURE(Sold,
                  "a refund needs a paid order and its own tickets, and attempts are limited") {
  order_created.when(Order::RequestRefund{refund_id(1)}, now)
      .then_rejected(Rejection::order_not_paid);
  when(Order::RequestRefund{refund_id(1), false, {TicketId{}}})
      .then_rejected(Rejection::ticket_not_in_order);
  for (std::size_t i = 0; i < Order::refunds_max; ++i) {
    run(Order::RequestRefund{refund_id(i)});
    run(Order::Observe{payment(1), Endpoint::create_refund, RefusalReport{"No."}, refund_id(i)});
  }
  CHECK(order.returns.empty());
  when(Order::RequestRefund{refund_id(0)}).then_nothing();
  when(Order::RequestRefund{refund_id(99)}).then_rejected(Rejection::too_many_refunds);
}

TEST_CASE_FIXTURE(Sold, "a refund that fails later stays owed until it is made good") {
  run(Order::RequestRefund{refund_id(1)});
  refunds_are({{"re_1", refund_id(1), RefundStatus::succeeded, price}});
  refunds_are({{"re_1", refund_id(1), RefundStatus::failed, price}});
  CHECK(order.amounts().owed == price);
  CHECK(order.is_unsettled(first(), ReminderName::refund));
  SUBCASE("by another refund, which does not reverse the transfer again") {
    run(Order::RequestRefund{refund_id(2)});
    CHECK_FALSE(first().refunds.at(1).reverses_transfer);
    refunds_are({{"re_2", refund_id(2), RefundStatus::succeeded, price}});
  }
  SUBCASE("by the operator") {
    run(Order::SettleByOperator{payment(1), Order::Verdict::refunded, {}, "bank transfer"});
  }
  CHECK_FALSE(order.is_unsettled(first(), ReminderName::refund));
  when(Order::RequestRefund{refund_id(3)}).then_nothing();
}

TEST_CASE_FIXTURE(Sold,
                  "a partial dashboard refund leaves the ticket valid and the rest refundable") {
  CHECK(refunds_are({{"re_1", {}, RefundStatus::succeeded, Money{1'000}}}) ==
        Calls{Endpoint::reverse_transfer});
  CHECK(order.returns.empty());
  CHECK(order.amounts().fee == Money{50});
  CHECK(order.amounts().net == Money{949});
  run(Order::RequestRefund{refund_id(1)});
  CHECK(first().refunds.at(1).amount == Money{999});
}

TEST_CASE_FIXTURE(
    Sold, "a dispute blocks refunds; losing it voids the ticket and reverses the transfer") {
  CHECK(dispute_is(Dispute::Status::open).empty());
  when(Order::RequestRefund{refund_id(1)}).then_rejected(Rejection::payment_disputed);
  CHECK(dispute_is(Dispute::Status::lost) == Calls{Endpoint::reverse_transfer});
  dispute_is(Dispute::Status::open);  // late
  CHECK(order.find_return(ticket_id));
  CHECK(order.amounts() == SaleAmounts{.gross = price, .charged_back = price});
  run(Order::Observe{payment(1), Endpoint::reverse_transfer, ReversalReport{price}});
  CHECK_FALSE(order.is_unsettled(first(), ReminderName::refund));
}

TEST_CASE_FIXTURE(Story, "a charge that was not found is looked for a few times, for 90 days") {
  order = order_awaiting.state();
  run(Order::ChargeNotFound{payment(1), 3'600'000});
  for (int checks = 0; first().recheck_at != 0; ++checks) {
    REQUIRE(checks < 25);
    now = first().recheck_at;
    CHECK(run(Order::Remind{ReminderName::recheck}) == Calls{Endpoint::charges});
    run(Order::Observe{payment(1), Endpoint::charges, IntentReport{}});
  }
  CHECK(now >= Order::recheck_ms_max);
}

TEST_CASE_FIXTURE(Story,
                  "after a refusal the buyer is refunded first, and the transfer reversed later") {
  const auto refuse = [this] {
    run(Order::Observe{payment(1), Endpoint::create_refund, RefusalReport{"balance_insufficient"},
                       first().refunds.at(0).id});
  };
  confirm_as(Reported::requires_action);
  SUBCASE("a sale") {
    intent_is(Reported::succeeded);
    run(Order::RequestRefund{refund_id(1)});
    refuse();
    run(Order::RequestRefund{refund_id(2)});
  }
  SUBCASE("late money") {
    run(Order::Cancel{bob});
    intent_is(Reported::succeeded);
    refuse();
  }
  const Refund second = first().refunds.at(1);
  CHECK_FALSE(second.reverses_transfer);
  CHECK(refunds_are({{"re_2", second.id, RefundStatus::succeeded, price}}) ==
        Calls{Endpoint::reverse_transfer});
}

TEST_CASE_FIXTURE(Sold, "a transfer that stays reversed is not part of the seller's net") {
  run(Order::RequestRefund{refund_id(1)});
  refunds_are({{"re_1", refund_id(1), RefundStatus::failed, price}});
  CHECK(order.amounts() == SaleAmounts{.gross = price, .owed = price});
}

TEST_CASE_FIXTURE(Story, "the verdict captured cancels the intent, and is refused in a challenge") {
  const Order::SettleByOperator verdict{payment(1), Order::Verdict::captured, "ch_9", {}};
  SUBCASE("challenged") {
    confirm_as(Reported::requires_action);
    when(verdict).then_rejected(Rejection::payment_in_flight);
  }
  SUBCASE("unconfirmed") {
    confirm_as(Reported::unconfirmed);
    CHECK(run(verdict) == Calls{Endpoint::cancel_intent});
  }
}

TEST_CASE("a sandbox charge without recorded terms is a test payment") {
  const auto sandbox =
      order_awaiting.and_then({Order::Paid{bob, payment(1), "ch_" + payment(1).hex(), paid_at}});
  CHECK(sandbox.state().captured_payment()->is_test());
  CHECK_FALSE(order_paid.state().captured_payment()->is_test());
}

TEST_CASE("the platform fee is rounded down to a chargeable amount") {
  CHECK(platform_fee(Money{1'999}, 500, 1) == Money{99});
  CHECK(platform_fee(Money{1'230}, 1'000, 10) == Money{120});
  CHECK(platform_fee(Money{1LL << 53}, 10'000, 1) == Money{1LL << 53});
}

TEST_CASE("a seller keeps the first payout account of each mode") {
  const auto seller =
      given<Seller>({Seller::AccountRecorded{{PaymentMode::test, "acct_1", false}}});
  seller.when(Seller::RecordAccount{{PaymentMode::test, "acct_2", true}}, 0).then_nothing();
  CHECK_FALSE(seller.state().account_in(PaymentMode::live));
  for (const auto& account : {PayoutAccount{PaymentMode::test, "acct_1", true},
                              PayoutAccount{PaymentMode::live, "acct_2", false}})
    seller.when(Seller::RecordAccount{account}, 0).then({Seller::AccountRecorded{account}});
}

}  // namespace order_intent_test
