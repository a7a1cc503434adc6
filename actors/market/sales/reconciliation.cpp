#include "actors/market/sales/reconciliation.hpp"

#include <algorithm>
#include <utility>

namespace usher {
namespace {

// A payment in flight may be behind the gateway for this long.
constexpr DurationMs in_flight_grace_ms = 10 * 60'000;

std::string reconciled_amount(Money amount, const Currency& currency) {
  return to_decimal(amount, currency) + " " + std::string{currency.code};
}

struct PaymentComparison {
  using Kind = GatewayRecord::Kind;
  using Status = Order::PaymentStatus;

  const GatewayLedger& ledger;
  const ReconciliationScope& scope;
  const OrderId& id;
  const Order::State& order;
  const Order::Payment& payment;
  std::vector<PaymentDifference>& found;

  void run() const {
    for (const GatewayRecord* record : ledger.of_payment(payment)) check(*record);
    if (!payment.has_charge()) return;
    for (const GatewayRecord* record : ledger.of_charge(payment.detail)) check(*record);
    check_missing();
  }

  void report(std::string_view kind, const std::string& gateway_id, std::string detail) const {
    found.push_back({kind, id, payment.id, gateway_id, std::move(detail)});
  }
  std::string text(Money amount) const { return reconciled_amount(amount, scope.currency); }
  std::string both(Money gateway, Money journal) const {
    return text(gateway) + " at the gateway and " + text(journal) + " in the journal";
  }
  bool is_in_scope(TimeMs at) const { return at >= scope.since && at <= scope.until; }

  void check(const GatewayRecord& record) const {
    if (!record.anomaly.empty()) return report("anomaly", record.id, record.anomaly);
    if (record.kind == Kind::refund) return check_refund(record);
    if (record.kind == Kind::dispute) return check_dispute(record);
    if (record.kind == Kind::transfer) return check_transfer(record);
    if (record.payment != payment.id)
      report("anomaly", record.id, "its metadata does not name this payment");
    if (record.amount != order.total())
      report("amount_mismatch", record.id, "the amount is " + both(record.amount, order.total()));
    if (record.is_payable && payment.status != Status::started)
      report("open_intent", record.id, "the payment has ended, but its intent can still be paid");
    if (record.is_paid) check_paid_charge(record);
  }

  void check_paid_charge(const GatewayRecord& charge) const {
    if (payment.status == Status::captured && charge.id == payment.detail) {
      if (charge.fee != payment.terms.fee)
        report("transfer_mismatch", charge.id, "the fee is " + both(charge.fee, payment.terms.fee));
      return;
    }
    const bool is_in_flight =
        payment.status == Status::started || payment.status == Status::refund_due;
    if (is_in_flight && scope.until - payment.at < in_flight_grace_ms) return;
    if (ledger.keeps_money(charge))
      report("charge_without_sale", charge.id,
             "a charge of " + text(charge.amount) + " bought no ticket and is not fully refunded");
  }

  void check_refund(const GatewayRecord& record) const {
    if (payment.status != Status::captured) return;  // check_paid_charge covers these
    for (const Refund& refund : payment.refunds) {
      if (refund.status == Refund::Status::requested && refund.id == record.refund &&
          scope.until - refund.at < in_flight_grace_ms)
        return;
      if (refund.reference != record.id) continue;
      if (refund.amount != record.amount)
        report("refund_mismatch", record.id, "the refund is " + both(record.amount, refund.amount));
      else if (refund.status != record.refund_status)
        report("refund_mismatch", record.id, "the refund has another status at the gateway");
      return;
    }
    report("refund_mismatch", record.id,
           "a refund of " + text(record.amount) + " is not in the journal");
  }

  void check_dispute(const GatewayRecord& record) const {
    for (const Dispute& dispute : payment.disputes) {
      if (dispute.reference != record.id) continue;
      if (dispute.status != record.dispute_status || dispute.amount != record.amount)
        report("dispute_mismatch", record.id,
               "the dispute has another status or amount at the gateway");
      return;
    }
    report("dispute_mismatch", record.id,
           "a dispute over " + text(record.amount) + " is not in the journal");
  }

  void check_transfer(const GatewayRecord& record) const {
    if (payment.status != Status::captured || payment.terms.destination.empty()) return;
    if (record.destination != payment.terms.destination)
      return report("transfer_mismatch", record.id,
                    "the transfer went to " + record.destination + " instead of " +
                        payment.terms.destination);
    const SaleAmounts amounts = order.amounts();
    const Money due{
        std::min(amounts.gross.minor,
                 amounts.refunded.minor + amounts.charged_back.minor + amounts.owed.minor)};
    // A refund in flight may have reversed its part already.
    const bool is_refunding =
        std::any_of(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& refund) {
          return refund.status == Refund::Status::requested &&
                 scope.until - refund.at < in_flight_grace_ms;
        });
    if (record.amount < due || (record.amount > due && !is_refunding))
      report("transfer_mismatch", record.id, "the reversed amount is " + both(record.amount, due));
  }

  void check_missing() const {
    for (const Refund& refund : payment.refunds) {
      // The journal has no creation time for a refund made in the dashboard.
      const TimeMs earliest = refund.origin == Refund::Origin::dashboard ? payment.at : refund.at;
      if (!refund.reference.empty() && is_in_scope(earliest) && !ledger.find(refund.reference))
        report("refund_mismatch", refund.reference, "the gateway does not have this refund");
    }
    if (payment.status != Status::captured || !is_in_scope(payment.at)) return;
    const GatewayRecord* charge = ledger.find(payment.detail);
    if (!charge || !charge->is_paid)
      return report("sale_without_charge", payment.detail,
                    "the gateway has no successful charge for this sale of " + text(order.total()));
    const auto related = ledger.of_charge(payment.detail);
    const auto is_transfer = [](const GatewayRecord* each) { return each->kind == Kind::transfer; };
    if (!payment.terms.destination.empty() &&
        std::none_of(related.begin(), related.end(), is_transfer))
      report("transfer_mismatch", payment.detail, "the gateway has no transfer to the seller");
  }
};

}  // namespace

void GatewayLedger::add(GatewayRecord record) {
  std::string id = record.id;
  if (records_.contains(id)) return;
  if (record.payment) by_payment_[*record.payment].push_back(id);
  if (!record.charge.empty()) by_charge_[record.charge].push_back(id);
  records_.emplace(std::move(id), std::move(record));
}

const GatewayRecord* GatewayLedger::find(const std::string& id) const {
  const auto found = records_.find(id);
  return found == records_.end() ? nullptr : &found->second;
}

GatewayLedger::Records GatewayLedger::of_payment(const Order::Payment& payment) const {
  std::set<std::string> ids{payment.intent.id};
  if (payment.has_charge()) ids.insert(payment.detail);
  if (const auto named = by_payment_.find(payment.id); named != by_payment_.end())
    ids.insert(named->second.begin(), named->second.end());
  Records records;
  for (const auto& id : ids)
    if (const auto* record = find(id)) records.push_back(record);
  return records;
}

GatewayLedger::Records GatewayLedger::of_charge(const std::string& charge) const {
  Records records;
  if (const auto ids = by_charge_.find(charge); ids != by_charge_.end())
    for (const auto& id : ids->second) records.push_back(&records_.at(id));
  return records;
}

bool GatewayLedger::keeps_money(const GatewayRecord& charge) const {
  std::int64_t returned = 0;
  for (const GatewayRecord* record : of_charge(charge.id)) {
    const bool is_refund = record->kind == GatewayRecord::Kind::refund &&
                           record->refund_status != Refund::Status::failed;
    if (is_refund || record->dispute_status == Dispute::Status::lost)
      returned += record->amount.minor;
  }
  return charge.is_paid && returned < charge.amount.minor;
}

std::vector<PaymentDifference> GatewayLedger::compare(const OrderId& id,
                                                      const Order::State& order) {
  std::vector<PaymentDifference> found;
  if (order.is_free()) return found;
  for (const Order::Payment& payment : order.payments) {
    if (payment.mode() != scope_.mode && payment.mode() != PaymentMode::unrecorded) continue;
    if (by_payment_.contains(payment.id)) compared_.insert(payment.id);
    PaymentComparison{*this, scope_, id, order, payment, found}.run();
  }
  return found;
}

std::vector<PaymentDifference> GatewayLedger::unknown_payments() const {
  std::vector<PaymentDifference> found;
  for (const auto& [id, record] : records_) {
    if (!record.payment || compared_.contains(*record.payment)) continue;
    if (!record.is_payable && !keeps_money(record)) continue;
    std::string detail = "the journal does not have this payment of " +
                         reconciled_amount(record.amount, scope_.currency);
    for (const auto& related : by_payment_.at(*record.payment))
      if (related != id) detail += ", see also " + related;
    found.push_back({"unknown_payment", std::nullopt, *record.payment, id, std::move(detail)});
  }
  return found;
}

}  // namespace usher
