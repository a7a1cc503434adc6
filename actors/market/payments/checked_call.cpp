#include <format>
#include <optional>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/payments/call_scheduler.hpp"

namespace usher {
namespace {

RefusalReport payments_unavailable() {
  return {"Payments cannot be taken at the moment. Nothing was charged.",
          std::string{decline::payment_unavailable}};
}

bool is_of_other_mode(const Order::Payment& payment, PaymentMode current) {
  if (current == PaymentMode::unrecorded) return false;
  if (payment.mode() != PaymentMode::unrecorded) return payment.mode() != current;
  return current == PaymentMode::sandbox && payment.has_charge();
}

// Real money waits for its gateway to return. A test payment is closed without one.
GatewayReply reply_for_other_mode(const Order::GatewayCall& call) {
  if (!call.payment.is_test())
    return Unknown{.why = "the payment is real, but the configured gateway is for tests",
                   .misconfigured = true};
  switch (call.endpoint) {
    case GatewayEndpoint::confirm_intent:
    case GatewayEndpoint::retrieve_intent:
    case GatewayEndpoint::cancel_intent:
      return IntentReport{call.payment.intent.id, IntentReport::Status::cancelled};
    case GatewayEndpoint::create_refund:
    case GatewayEndpoint::list_refunds: {
      RefundsReport report;
      for (const Refund& refund : call.payment.refunds)
        if (refund.status < Refund::Status::succeeded)
          report.refunds.push_back(
              {refund.reference.empty() ? "test_" + refund.id.hex() : refund.reference, refund.id,
               Refund::Status::succeeded, refund.amount});
      return report;
    }
    case GatewayEndpoint::note_other_refunds:
      return RefundsReport{{}, call.amount};
    case GatewayEndpoint::list_disputes:
      return DisputesReport{};
    case GatewayEndpoint::reverse_transfer:
      return ReversalReport{call.amount};
    default:
      return payments_unavailable();
  }
}

Anomaly wrong_amount(const std::string& what, Money reported, Money expected) {
  return {std::format("{} has the amount {} instead of {} (minor units)", what, reported.minor,
                      expected.minor)};
}

std::optional<Anomaly> anomaly_in(const Order::GatewayCall& call, const IntentReport& intent) {
  const std::string& expected = call.payment.intent.id;
  if (intent.id.empty() || (!expected.empty() && intent.id != expected))
    return Anomaly{"the reply is about another intent"};
  if (intent.status == IntentReport::Status::cancelled) return std::nullopt;
  if (intent.amount != call.amount) return wrong_amount(intent.id, intent.amount, call.amount);
  if (intent.status == IntentReport::Status::succeeded && intent.charge.empty())
    return Anomaly{intent.id + " has succeeded without a charge"};
  if (intent.status == IntentReport::Status::requires_action && intent.client_secret.empty())
    return Anomaly{intent.id + " requires action but has no client secret"};
  return std::nullopt;
}

std::optional<Anomaly> anomaly_in(const Order::GatewayCall& call, const RefundsReport& report) {
  if (report.other_refunds && *report.other_refunds > call.amount)
    return Anomaly{"the charge notes more other refunds than were paid"};
  for (const RefundReport& refund : report.refunds) {
    if (refund.reference.empty() || refund.amount <= Money{} || refund.amount > call.amount)
      return Anomaly{"a refund has no id or an impossible amount"};
    const Refund* ours = refund.id == RefundId{} ? nullptr : call.payment.find_refund(refund.id);
    // A restored order derives the same id again, for what it believes to be left.
    const bool may_be_earlier = ours && call.endpoint == GatewayEndpoint::list_refunds &&
                                call.payment.books && ours->reference.empty() &&
                                (ours->attempt || ours->origin == Refund::Origin::show_cancelled ||
                                 ours->origin == Refund::Origin::automatic);
    if (ours && !may_be_earlier && ours->amount != refund.amount)
      return wrong_amount(refund.reference, refund.amount, ours->amount);
  }
  return std::nullopt;
}

GatewayReply validated_reply(PaymentGateway& gateway, const Order::GatewayCall& call) {
  if (is_of_other_mode(call.payment, gateway.mode())) return reply_for_other_mode(call);
  GatewayReply reply = gateway.perform(call);
  if (call.endpoint == GatewayEndpoint::charges) return reply;  // it has no intent
  const auto* report = std::get_if<GatewayReport>(&reply);
  std::optional<Anomaly> anomaly;
  if (const auto* intent = std::get_if<IntentReport>(report)) anomaly = anomaly_in(call, *intent);
  if (const auto* list = std::get_if<RefundsReport>(report)) anomaly = anomaly_in(call, *list);
  if (anomaly) return *anomaly;
  return reply;
}

// Shows the order which decisions it had recorded before the call, so that the report cannot be
// older.
void mark_known_decisions(GatewayReply& reply, const Order::Payment& payment) {
  auto* listed = std::get_if<DisputesReport>(std::get_if<GatewayReport>(&reply));
  if (!listed) return;
  for (Dispute& dispute : listed->disputes) {
    const Dispute* known = payment.find_dispute(dispute.reference);
    dispute.changed_at = known && known->status >= Dispute::Status::lost ? known->changed_at : 0;
  }
}

}  // namespace

GatewayReply checked_call(PaymentGateway& gateway, const Order::GatewayCall& call,
                          MarketGauges& gauges,
                          const std::function<void(const std::string&)>& log) {
  GatewayReply reply = validated_reply(gateway, call);
  mark_known_decisions(reply, call.payment);
  const auto note = [&](std::atomic<std::uint64_t>& counter, const std::string& what) {
    ++counter;
    if (log)
      log("payment " + call.payment.id.hex() + " of order " + call.order.hex() + ": " + what);
  };
  if (const auto* anomaly = std::get_if<Anomaly>(&reply))
    note(gauges.gateway_anomalies, "unexpected gateway reply, order unchanged: " + anomaly->why);
  if (const auto* unknown = std::get_if<Unknown>(&reply)) {
    note(gauges.gateway_unknown, unknown->why + "; will retry");
    if (unknown->misconfigured) ++gauges.gateway_misconfigured;
  }
  if (const auto* wrong = std::get_if<Misconfigured>(&reply)) {
    note(gauges.gateway_misconfigured, "the gateway rejects this shop's settings: " + wrong->why);
    // Only before an intent exists is it certain that no earlier call took money.
    if (call.endpoint == GatewayEndpoint::create_intent) return payments_unavailable();
  }
  return reply;
}

}  // namespace usher
