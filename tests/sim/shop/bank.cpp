// Charges, refunds and disputes.
#include "tests/sim/shop/bank.hpp"

#include <algorithm>
#include <utility>

namespace usher::sim::shop {
namespace {

bool is_withdrawn(Dispute::Status status) {
  return status == Dispute::Status::open || status == Dispute::Status::lost;
}

}  // namespace

void Bank::on_captured(const PaymentId& payment) {
  const Entry& entry = ledger.at(payment);
  const Cents amount = entry.intent.amount.minor;
  captured_at[payment] = now_();
  return_to_card(entry, -amount);
  if (entry.terms.destination.empty()) return;
  shop_ -= amount - entry.terms.fee.minor;
  accounts_[entry.terms.destination].balance += amount - entry.terms.fee.minor;
}

void Bank::return_to_card(const Entry& entry, Cents amount) {
  shop_ -= amount;
  cards_[entry.order] -= amount;
}

GatewayReply Bank::perform(const Order::GatewayCall& call) {
  if (call.endpoint == GatewayEndpoint::create_refund) asked_refunds.insert(call.refund);
  // The shop cannot tell a late reversal from a lost one once it no longer wants it. So the model
  // assumes that a reversal is executed at once or never.
  is_performing_ = true;
  GatewayReply reply = ModelGateway::perform(call);
  is_performing_ = false;
  return reply;
}

// A refusal is stored under its idempotency key, as a success is.
GatewayReport Bank::execute(const Order::GatewayCall& call) {
  const bool is_refund = call.endpoint == GatewayEndpoint::create_refund;
  if (!is_refund && call.endpoint != GatewayEndpoint::reverse_transfer)
    return execute_with_metadata(call);
  Entry& entry = ledger.at(call.payment.id);
  const std::string key =
      is_refund ? call.refund.hex()
                : entry.intent.id + std::to_string(call.payment.books.value().refused_reversals);
  if (!is_refund && (call.amount <= entry.reversed || !is_performing_))
    return ReversalReport{entry.reversed};
  if (refused_keys_.contains(key)) return RefusalReport{"refused before"};
  GatewayReport report = RefusalReport{"balance_insufficient"};
  if (is_refund) {
    report = create_refund(entry, call);
  } else if (reverse_up_to(entry, call.amount)) {
    count("transfer reversed separately");
    report = ReversalReport{entry.reversed};
  }
  if (std::holds_alternative<RefusalReport>(report)) refused_keys_.insert(key);
  return report;
}

// The shop returns its fee in proportion.
bool Bank::reverse_up_to(Entry& entry, Money total) {
  const Cents whole = entry.intent.amount.minor;
  const Cents after = std::clamp(total.minor, entry.reversed.minor, whole);
  const auto taken = [&](Cents part) { return part - entry.terms.fee.minor * part / whole; };
  const Cents amount = taken(after) - taken(entry.reversed.minor);
  PayeeAccount& account = accounts_[entry.terms.destination];
  if (amount > account.balance) {
    count("reversal refused");
    return false;
  }
  account.balance -= amount;
  shop_ += amount;
  entry.reversed.minor = after;
  return true;
}

GatewayReport Bank::create_refund(Entry& entry, const Order::GatewayCall& call) {
  for (const RefundReport& refund : entry.refunds)
    if (refund.id == call.refund) return RefundsReport{{refund}};
  if (std::ranges::any_of(entry.disputes, is_withdrawn, &Dispute::status))
    return RefusalReport{"charge_disputed"};
  if (call.amount.minor > entry.kept()) return RefusalReport{"charge_already_refunded"};
  if (call.payment.find_refund(call.refund)->reverses_transfer &&
      !reverse_up_to(entry, Money{entry.reversed.minor + call.amount.minor}))
    return RefusalReport{"balance_insufficient"};

  RefundReport& refund = add_refund(entry, call.refund, call.amount);
  refund.status = Refund::Status::pending;
  refund.purpose = call.purpose;
  refund.at = now_();
  const RefundAt at{entry.payment, entry.refunds.size() - 1};
  if (shop_ < call.amount.minor) {
    count("refund waits for funds");
    unfunded_.push_back(at);
  } else {
    send_refund(at, /*may_bounce=*/!call.purpose.lines.empty());
  }
  on_refund(entry);
  return RefundsReport{{refund}};
}

void Bank::send_refund(const RefundAt& at, bool may_bounce) {
  const bool is_slow = faults_one_in != 0 && dice_.one_in(3);
  if (!is_slow || dice_.one_in(2)) set_refund_status(at, Refund::Status::succeeded);
  if (!is_slow) return;
  undecided_.insert(at);
  finish_later([this, at, bounces = may_bounce && dice_.one_in(2)] {
    undecided_.erase(at);
    if (bounces) count("refund bounced");
    set_refund_status(at, bounces ? Refund::Status::failed : Refund::Status::succeeded);
  });
}

void Bank::set_refund_status(const RefundAt& at, Refund::Status status) {
  Entry& entry = ledger.at(at.first);
  RefundReport& refund = entry.refunds[at.second];
  if (refund.status == Refund::Status::succeeded) return_to_card(entry, -refund.amount.minor);
  if (status == Refund::Status::succeeded) return_to_card(entry, refund.amount.minor);
  if (status == Refund::Status::failed) refund.failed_at = now_();
  refund.status = status;
  webhooks.push_back({entry.intent.id, SyncTopic::refunds});
}

bool Bank::has_undecided_refund(const PaymentId& payment) const {
  const auto first = undecided_.lower_bound({payment, 0});
  return first != undecided_.end() && first->first == payment;
}

void Bank::refund_in_dashboard(const PaymentId& payment, Money amount) {
  Entry& entry = ledger.at(payment);
  add_refund(entry, {}, amount).at = now_();
  return_to_card(entry, amount.minor);
}

void Bank::fail_refund(const PaymentId& payment, std::size_t index) {
  set_refund_status({payment, index}, Refund::Status::failed);
}

void Bank::open_dispute(const PaymentId& payment, Money amount, Dispute::Status status) {
  Entry& entry = ledger.at(payment);
  const std::string reference = "dp_" + std::to_string(entry.disputes.size()) + entry.intent.id;
  entry.disputes.push_back({reference, Dispute::Status::inquiry, amount});
  entry.disputes.back().answer_by = now_() + 7 * 86'400'000;
  decide_dispute(payment, status);
}

void Bank::decide_dispute(const PaymentId& payment, Dispute::Status status) {
  Entry& entry = ledger.at(payment);
  Dispute& dispute = entry.disputes.back();
  if (is_withdrawn(dispute.status)) return_to_card(entry, -dispute.amount.minor);
  if (is_withdrawn(status)) return_to_card(entry, dispute.amount.minor);
  dispute.status = status;
  entry.is_under_appeal = false;
  webhooks.push_back({entry.intent.charge, SyncTopic::disputes});
}

void Bank::appeal_dispute(const PaymentId& payment) {
  Entry& entry = ledger.at(payment);
  entry.is_under_appeal = true;
  entry.disputes.back().answer_by.value() += 7 * 86'400'000;
  webhooks.push_back({entry.intent.charge, SyncTopic::disputes});
}

void Bank::top_up(Cents amount) {
  shop_ += amount;
  topped_up_ += amount;
  for (const RefundAt& at : std::exchange(unfunded_, {})) {
    if (shop_ < ledger.at(at.first).refunds[at.second].amount.minor)
      unfunded_.push_back(at);
    else
      set_refund_status(at, Refund::Status::succeeded);
  }
}

Cents Bank::paid_with_card(const OrderId& order) const {
  const auto found = cards_.find(order);
  return found == cards_.end() ? 0 : found->second;
}

}  // namespace usher::sim::shop
