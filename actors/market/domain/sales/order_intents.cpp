// Drives a payment's intent to a final state (O6), and finishes stored charges.
#include <algorithm>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace {

constexpr DurationMs recheck_interval_ms_min = 1'000;

bool is_stored_charge(const Order::Payment& payment) {
  return !payment.terms.uses_intent && !payment.counter() && !payment.basket();
}

void advance_intent(OrderChange& change, Intent::Phase phase, const Order::Refused& refused = {}) {
  const Intent& intent = change.payment().intent;
  change.record<Order::IntentChanged>(
      Intent{phase, intent.id, {}, intent.hold_until, refused.reason, refused.code});
}

void decline_payment(OrderChange& change, Order::Refused refused) {
  change.run(Order::SettlePayment{change.payment().id, std::move(refused)});
}

Order::Refused why_cancelled(const Order::Payment& payment, TimeMs now) {
  if (payment.intent.phase == Intent::Phase::cancelling)
    return {payment.intent.reason, payment.intent.code};
  if (payment.is_challenged() && now >= payment.intent.hold_until)
    return {"The payment was not confirmed with your bank in time. Nothing was charged.",
            std::string{decline::authentication_required}};
  return {std::string{Order::written_off_reason}, std::string{decline::payment_not_charged}};
}

bool awaits_confirmation(const Order::Payment& payment) {
  return payment.status == Order::PaymentStatus::started &&
         payment.intent.phase == Intent::Phase::created;
}

void start_challenge(OrderChange& change, const IntentReport& report) {
  const TimeMs hold_until = std::max(change.order().pay_later() ? 0 : change.order().deadline,
                                     change.now() + change.payment().terms.challenge_ms);
  change.record<Order::IntentChanged>(
      Intent{Intent::Phase::challenged, report.id, report.client_secret, hold_until});
}

void follow_intent(OrderChange& change, GatewayEndpoint endpoint, const IntentReport& report) {
  const Order::Payment payment = change.payment();
  switch (report.status) {
    case IntentReport::Status::unconfirmed:
      if (awaits_confirmation(payment) && endpoint == GatewayEndpoint::retrieve_intent)
        change.call(gateway_call(GatewayEndpoint::confirm_intent, change.order(), payment));
      return;
    case IntentReport::Status::requires_action:
      if (awaits_confirmation(payment)) start_challenge(change, report);
      return;
    case IntentReport::Status::processing:
      return;
    case IntentReport::Status::declined:
      // A browser that has the client secret could confirm again, so no new attempt may start
      // until this intent is cancelled.
      if (payment.is_challenged())
        advance_intent(change, Intent::Phase::cancelling, {report.reason, report.code});
      else if (awaits_confirmation(payment))
        decline_payment(change, {report.reason, report.code});
      return;
    case IntentReport::Status::succeeded:
      return change.run(Order::SettlePayment{payment.id, Order::Captured{report.charge}});
    case IntentReport::Status::cancelled:
      advance_intent(change, Intent::Phase::closed);
      return decline_payment(change, why_cancelled(payment, change.now()));
  }
}

}  // namespace

std::optional<GatewayEndpoint> next_intent_write(const Order::Payment& payment, TimeMs now) {
  if (!payment.has_open_intent()) return std::nullopt;
  // Also after the order has ended: the first reply may be lost, and cancelling needs the id.
  if (payment.intent.phase == Intent::Phase::none) return GatewayEndpoint::create_intent;
  if (awaits_confirmation(payment)) return GatewayEndpoint::confirm_intent;
  if (payment.is_challenged() && now < payment.intent.hold_until) return std::nullopt;
  return GatewayEndpoint::cancel_intent;
}

// After the deadline only the challenge keeps the order, so no other payment could start.
Order::Decision leave_challenge(const Order::State& order, const PaymentId& payment, TimeMs now) {
  if (!order.find_payment(payment)) return reject(Rejection::not_found);
  OrderChange change{order, payment, now};
  if (!change.payment().is_challenged()) return change.finish();
  if (now >= order.deadline || order.payments.size() >= Order::payments_max)
    return reject(Rejection::payment_in_flight);
  advance_intent(change, Intent::Phase::cancelling,
                 {"Another way to pay was chosen. Nothing was charged.",
                  std::string{decline::authentication_required}});
  return change.finish();
}

void observe_intent(OrderChange& change, const Order::Observe& observed) {
  if (!change.payment().has_open_intent()) return;
  const auto* report = std::get_if<IntentReport>(&observed.report);
  const auto* refusal = std::get_if<RefusalReport>(&observed.report);
  const bool has_id = change.payment().intent.phase != Intent::Phase::none;
  if (observed.endpoint == GatewayEndpoint::create_intent) {
    if (has_id) return;
    if (report) change.record<Order::IntentChanged>(Intent{Intent::Phase::created, report->id});
    if (!refusal) return;
    advance_intent(change, Intent::Phase::closed);
    return decline_payment(change, {refusal->reason, refusal->code});
  }
  if (report && has_id && report->id == change.payment().intent.id)
    return follow_intent(change, observed.endpoint, *report);
  if (refusal && observed.endpoint == GatewayEndpoint::confirm_intent &&
      awaits_confirmation(change.payment()))
    decline_payment(change, {refusal->reason, refusal->code});
}

bool is_undecided_charge(const Order::Payment& payment) {
  return is_stored_charge(payment) &&
         (payment.is_in_doubt(ReminderName::settle) || payment.is_in_doubt(ReminderName::look_up));
}

bool needs_refund_request(const Order::Payment& payment) {
  return is_stored_charge(payment) && payment.status == Order::PaymentStatus::refund_due &&
         !payment.find_refund(RefundId{payment.id.bytes()}) &&
         !has_refund_in(payment, Refund::Status::pending);
}

void request_refund_of_charge(OrderChange& change) {
  const Order::Payment& payment = change.payment();
  if (!needs_refund_request(payment)) return;
  const Money left = refundable(change.order(), payment);
  if (left == Money{}) return;
  change.record<Order::RefundChanged>(
      Refund{.id = RefundId{payment.id.bytes()},
             .origin = Refund::Origin::automatic,
             .amount = left,
             .reverses_transfer = !payment.terms.destination.empty(),
             .at = change.now()});
}

void observe_charge(OrderChange& change, const GatewayReport& report) {
  const Order::Payment payment = change.payment();
  const auto* found = std::get_if<IntentReport>(&report);
  if (found && found->status == IntentReport::Status::succeeded)
    return change.run(Order::SettlePayment{payment.id, Order::Captured{found->charge}});
  if (is_undecided_charge(payment)) {
    if (const auto* refusal = std::get_if<RefusalReport>(&report))
      return decline_payment(change, {refusal->reason, refusal->code});
    if (change.now() - payment.at >= charge_search_lag_ms)
      change.run(Order::ChargeNotFound{payment.id, charge_search_lag_ms});
    return;
  }
  if (payment.recheck_at == 0 || change.now() < payment.recheck_at) return;
  const DurationMs age = change.now() - payment.at;
  const bool is_final =
      std::holds_alternative<RefusalReport>(report) || age >= Order::recheck_ms_max;
  const TimeMs next = change.now() + std::max(age / 2, recheck_interval_ms_min);
  change.record<Order::RecheckScheduled>(is_final ? TimeMs{0} : next);
}

PaymentMode Order::Payment::mode() const {
  if (terms.mode != PaymentMode::unrecorded) return terms.mode;
  return has_charge() && detail == "ch_" + id.hex() ? PaymentMode::sandbox : terms.mode;
}

bool Order::Payment::is_test() const {
  const PaymentMode known = mode();
  return known == PaymentMode::sandbox || known == PaymentMode::test;
}

bool Order::Payment::is_challenged() const {
  return status == PaymentStatus::started && intent.phase == Intent::Phase::challenged;
}

bool Order::Payment::has_open_intent() const {
  return terms.uses_intent && intent.phase != Intent::Phase::closed;
}

const Order::Payment* Order::State::challenged_payment() const {
  return !payments.empty() && payments.back().is_challenged() ? &payments.back() : nullptr;
}

TimeMs Order::State::hold_until() const {
  if (status != Status::awaiting_payment || payments.empty()) return deadline;
  return std::max(deadline, payments.back().intent.hold_until);
}

}  // namespace usher
