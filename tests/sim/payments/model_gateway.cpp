#include "tests/sim/payments/model_gateway.hpp"

#include <algorithm>

namespace usher::sim {

using IntentStatus = IntentReport::Status;

bool ModelGateway::Entry::is_final() const {
  return intent.status == IntentStatus::succeeded || intent.status == IntentStatus::cancelled;
}

std::int64_t ModelGateway::Entry::kept() const {
  std::int64_t sum = intent.status == IntentStatus::succeeded ? intent.amount.minor : 0;
  for (const auto& refund : refunds)
    if (refund.status != Refund::Status::failed) sum -= refund.amount.minor;
  for (const auto& dispute : disputes)
    if (dispute.status != Dispute::Status::won) sum -= dispute.amount.minor;
  return sum;
}

GatewayReply ModelGateway::perform(const Order::GatewayCall& call) {
  ++calls;
  if (!admits(call.endpoint)) {
    ++throttled;
    return Throttled{};
  }
  if (!intercept) return execute_with_faults(call);
  return intercept(call, [this](const auto& changed) { return execute_with_faults(changed); });
}

bool ModelGateway::admits(GatewayEndpoint endpoint) {
  if (rate_limits.per_endpoint == 0) return true;
  auto& times = last_second_[endpoint];
  while (!times.empty() && times.front() <= steady_ms() - 1'000) times.pop_front();
  if (std::ssize(times) >= rate_limits.per_endpoint) return false;
  times.push_back(steady_ms());
  return true;
}

ModelGateway::Fault ModelGateway::draw_fault() {
  if (faults_one_in == 0 || !dice_.one_in(faults_one_in)) return Fault::none;
  return dice_.any_of<Fault>(
      {Fault::throttled, Fault::reply_lost, Fault::late, Fault::request_lost, Fault::repeated});
}

GatewayReply ModelGateway::execute_with_faults(const Order::GatewayCall& call) {
  const Fault fault = draw_fault();
  if (fault == Fault::throttled) return Throttled{};
  if (fault == Fault::late || fault == Fault::repeated)
    finish_later([this, call] { execute(call); });
  if (fault == Fault::late) return Unknown{"500, completed later"};
  if (fault == Fault::request_lost) return Unknown{"the request was lost"};
  GatewayReport report = execute(call);
  if (fault == Fault::reply_lost) return Unknown{"the reply was lost"};
  return report;
}

GatewayReport ModelGateway::execute(const Order::GatewayCall& call) {
  const Order::Payment& payment = call.payment;
  if (call.endpoint == GatewayEndpoint::create_intent) {
    const IntentReport created{"pi_" + payment.id.hex(), IntentStatus::unconfirmed, call.amount,
                               "secret"};
    ledger.try_emplace(payment.id, Entry{call.order, payment.id, created, payment.terms});
    return created;
  }
  Entry& entry = ledger.at(payment.id);
  switch (call.endpoint) {
    case GatewayEndpoint::confirm_intent:
      return confirm(entry, payment);
    case GatewayEndpoint::cancel_intent:
      if (!entry.is_final() && entry.intent.status != IntentStatus::processing)
        set_status(entry, IntentStatus::cancelled);
      return entry.intent;
    case GatewayEndpoint::create_refund:
      return create_refund(entry, call);
    case GatewayEndpoint::list_refunds:
      return RefundsReport{entry.refunds};
    case GatewayEndpoint::note_other_refunds:
      return RefundsReport{{}, call.amount};
    case GatewayEndpoint::list_disputes: {
      DisputesReport report{entry.disputes};
      if (entry.is_under_appeal) {
        report.disputes.back().status = Dispute::Status::open;
        report.disputes.back().is_under_appeal = true;
      }
      return report;
    }
    case GatewayEndpoint::reverse_transfer:
      entry.reversed = std::max(entry.reversed, call.amount);
      return ReversalReport{entry.reversed};
    default:
      return entry.intent;
  }
}

IntentReport ModelGateway::confirm(Entry& entry, const Order::Payment& payment) {
  if (entry.confirmation) return *entry.confirmation;
  if (entry.is_final()) return entry.intent;
  confirmed.push_back(payment.id);
  if (payment.token == "pm_declined") {
    set_status(entry, IntentStatus::declined);
  } else if (payment.token == "pm_challenge") {
    set_status(entry, IntentStatus::requires_action);
  } else if (payment.token == "pm_processing") {
    set_status(entry, IntentStatus::processing);
    unfinished_.emplace_back([this, &entry] { set_status(entry, IntentStatus::succeeded); });
  } else {
    set_status(entry, IntentStatus::succeeded);
  }
  entry.confirmation = entry.intent;
  return entry.intent;
}

GatewayReport ModelGateway::create_refund(Entry& entry, const Order::GatewayCall& call) {
  for (const auto& refund : entry.refunds)
    if (refund.id == call.refund) return RefundsReport{{refund}};
  if (call.amount.minor > entry.kept()) return RefusalReport{"already refunded, or disputed"};
  const Refund& wanted = *call.payment.find_refund(call.refund);
  if (wanted.reverses_transfer)
    entry.reversed = std::min(entry.intent.amount, Money{entry.reversed.minor + call.amount.minor});
  return RefundsReport{{add_refund(entry, call.refund, call.amount)}};
}

void ModelGateway::set_status(Entry& entry, IntentStatus status) {
  entry.intent.status = status;
  if (status == IntentStatus::succeeded && entry.intent.charge.empty()) {
    entry.intent.charge = "ch_" + entry.intent.id;
    on_captured(entry.payment);
  }
  entry.intent.code = status == IntentStatus::declined ? "card_declined" : "";
  webhooks.push_back({entry.intent.id, SyncTopic::payment});
}

RefundReport& ModelGateway::add_refund(Entry& entry, RefundId id, Money amount) {
  webhooks.push_back({entry.intent.id, SyncTopic::refunds});
  const std::string reference = "re_" + std::to_string(entry.refunds.size()) + entry.intent.id;
  return entry.refunds.emplace_back(RefundReport{reference, id, Refund::Status::succeeded, amount});
}

void ModelGateway::finish_challenge(const PaymentId& payment, bool passes) {
  Entry& entry = ledger.at(payment);
  if (!entry.is_final())
    set_status(entry, passes ? IntentStatus::succeeded : IntentStatus::declined);
}

void ModelGateway::refund_in_dashboard(const PaymentId& payment, Money amount) {
  Entry& entry = ledger.at(payment);
  if (amount.minor <= entry.kept()) add_refund(entry, {}, amount);
}

bool ModelGateway::finish_something() {
  if (unfinished_.empty()) return false;
  std::swap(unfinished_[dice_.below(unfinished_.size())], unfinished_.back());
  const auto action = std::move(unfinished_.back());
  unfinished_.pop_back();
  action();
  return true;
}

}  // namespace usher::sim
