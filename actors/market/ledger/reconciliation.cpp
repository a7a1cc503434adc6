#include "actors/market/ledger/reconciliation.hpp"

#include <algorithm>
#include <cstdlib>
#include <tuple>
#include <utility>

#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace {

std::optional<Dispute> open_or_lost_dispute(const GatewayRecord& record) {
  const Dispute::Status status = record.dispute_status;
  if (record.kind != GatewayRecord::Kind::dispute || !record.anomaly.empty() ||
      (status != Dispute::Status::open && status != Dispute::Status::lost))
    return std::nullopt;
  Dispute dispute{record.id, status, record.amount, record.reason};
  if (record.answer_by) dispute.answer_by = *record.answer_by;
  if (record.is_appeal) dispute.is_under_appeal = true;
  return dispute;
}

struct PaymentComparison {
  using Kind = GatewayRecord::Kind;
  using Status = Order::PaymentStatus;

  const GatewayLedger& ledger;
  const ReconciliationScope& scope;
  const OrderId& id;
  const Order::State& order;
  const Order::Payment& payment;
  PaymentDifferences& found;

  void run() const {
    const std::size_t before = found.size();
    for (const GatewayRecord* record : ledger.of_payment(payment)) check(*record);
    if (!payment.has_charge()) return;
    for (const GatewayRecord* record : ledger.of_charge(payment.detail)) check(*record);
    check_missing();
    // Otherwise the balance differs for a reason that is reported already.
    if (found.size() == before) check_balance();
  }

  void report(std::string_view kind, const std::string& gateway_id, std::string detail) const {
    found.push_back({kind, id, payment.id, gateway_id, std::move(detail)});
  }
  bool is_refunding() const {
    return std::any_of(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& refund) {
      return refund.status == Refund::Status::requested && !refund.awaits_cover &&
             scope.is_recent(refund.at);
    });
  }

  void check(const GatewayRecord& record) const {
    if (!record.anomaly.empty()) return report("anomaly", record.id, record.anomaly);
    if (record.kind == Kind::refund) return check_refund(record);
    if (record.kind == Kind::dispute) return check_dispute(record);
    if (record.kind == Kind::transfer) return check_transfer(record);
    if (record.payment != payment.id)
      report("anomaly", record.id, "its metadata does not name this payment");
    if (record.amount != order.total())
      report("amount_mismatch", record.id,
             "the amount is " + scope.both(record.amount, order.total()));
    // A failed call may have left an intent whose secret nobody has.
    const bool is_orphan = record.is_unused && record.id != payment.intent.id;
    if (record.is_payable && !is_orphan && payment.status != Status::started)
      report("open_intent", record.id, "the payment has ended, but its intent can still be paid");
    if (record.is_paid) check_paid_charge(record);
  }

  void check_paid_charge(const GatewayRecord& charge) const {
    const Money noted = charge.origin ? charge.origin->other_refunds : Money{};
    const Money recorded = other_refunds_of(order, payment);
    if (noted > recorded)
      report("refund_mismatch", charge.id,
             "the refunds that were paid in another way are " + scope.both(noted, recorded));
    if (payment.status == Status::captured && charge.id == payment.detail) {
      const Money fee = payment.terms.destination.empty() ? Money{} : payment.terms.fee;
      if (charge.fee != fee)
        report("transfer_mismatch", charge.id, "the fee is " + scope.both(charge.fee, fee));
      return;
    }
    const bool is_in_flight =
        payment.status == Status::started || payment.status == Status::refund_due;
    if (is_in_flight && scope.is_recent(payment.at)) return;
    if (ledger.kept_of(charge) > Money{})
      report("charge_without_sale", charge.id,
             "a charge of " + scope.text(charge.amount) +
                 " bought no ticket and is not fully refunded" +
                 (payment.books && payment.has_charge() ? "; it is a recorded debt" : ""));
  }

  // Usher repeats such a refund only if it has left a debt, which has its own list.
  [[nodiscard]] bool is_missed(const Refund& refund) const {
    const auto makes_up = [&](const Refund& other) {
      return other.is_accepted() && other.at >= refund.at;
    };
    return refund.origin == Refund::Origin::dashboard && refund.has_bounced() &&
           balances_of(order, payment)[LedgerAccount::owed] == 0 &&
           refundable(order, payment) != Money{} && std::ranges::none_of(payment.refunds, makes_up);
  }

  void check_refund(const GatewayRecord& record) const {
    if (payment.status != Status::captured) return;  // check_paid_charge covers these
    for (const Refund& refund : payment.refunds) {
      if (refund.status == Refund::Status::requested && refund.id == record.refund &&
          scope.is_recent(refund.at))
        return;
      if (refund.reference != record.id) continue;
      if (refund.amount != record.amount)
        report("refund_mismatch", record.id,
               "the refund is " + scope.both(record.amount, refund.amount));
      else if (refund.status != record.refund_status)
        report("refund_mismatch", record.id, "the refund has another status at the gateway");
      else if (is_missed(refund))
        report("refund_returned", record.id,
               "the bank returned this refund of " + scope.text(refund.amount) +
                   " from the dashboard, and the buyer has had no refund since");
      return;
    }
    report(
        "refund_mismatch", record.id,
        (record.refund_status == Refund::Status::failed ? "a failed refund of " : "a refund of ") +
            scope.text(record.amount) + " is not in the journal");
  }

  void check_dispute(const GatewayRecord& record) const {
    const Dispute* known = payment.find_dispute(record.id);
    if (!known)
      return report("dispute_mismatch", record.id,
                    "a dispute over " + scope.text(record.amount) + " is not in the journal");
    // A payment without books cannot record an appeal.
    const bool is_appealed = !payment.books && known->status == Dispute::Status::lost &&
                             record.dispute_status == Dispute::Status::open;
    if ((known->reported_status() != record.dispute_status && !is_appealed) ||
        known->amount != record.amount)
      report("dispute_mismatch", record.id,
             "the dispute has another status or amount at the gateway");
    else if (payment.books && record.is_appeal && known->status != Dispute::Status::lost)
      report("dispute_mismatch", record.id, "the dispute's appeal is not in the journal");
    else if (payment.books && known->has_new_deadline(record.answer_by))
      report("dispute_mismatch", record.id, "the dispute's deadline is not in the journal");
  }

  // With books, a reversal that has yet to happen is a recorded debt and no difference.
  Money expected_reversal() const {
    if (payment.books) return reversed_of(payment);
    const SaleAmounts amounts = order.amounts();
    return {std::min(amounts.gross.minor,
                     amounts.refunded.minor + amounts.charged_back.minor + amounts.owed.minor)};
  }

  void check_transfer(const GatewayRecord& record) const {
    if (payment.terms.destination.empty() || (payment.status != Status::captured && !payment.books))
      return;
    if (record.destination != payment.terms.destination)
      return report("transfer_mismatch", record.id,
                    "the transfer went to " + record.destination + " instead of " +
                        payment.terms.destination);
    const Money due = expected_reversal();
    Money reversed = record.amount;
    if (const auto& converted = record.converted) {
      // The gateway rounds each reversal in the other currency.
      const std::int64_t wanted = share_of(converted->amount, due.minor, order.total().minor);
      if (std::abs(converted->reversed - wanted) <= std::ssize(payment.refunds)) return;
      reversed = converted->reversed_of(order.total());
    }
    // A refund in flight may or may not have reversed its part.
    const bool may_reverse =
        !payment.books || std::ranges::any_of(payment.refunds, [](const Refund& refund) {
          return refund.status == Refund::Status::requested && refund.reverses_transfer;
        });
    if (reversed != due && !(is_refunding() && (may_reverse || reversed < due)))
      report("transfer_mismatch", record.id, "the reversed amount is " + scope.both(reversed, due));
  }

  // The history has all of a charge's movements if it has the charge.
  void check_balance() const {
    const GatewayRecord* charge = ledger.find(payment.detail);
    if (!ledger.history() || !charge || !charge->is_paid || is_refunding()) return;
    if (payment.status == Status::refund_due && scope.is_recent(payment.at)) return;
    const MovedMoney moved = ledger.history()->of_charge(payment.detail);
    if (moved.is_empty && scope.is_recent(charge->at)) return;
    const Balances posted = balances_of(order, payment);
    std::string detail;
    using enum LedgerAccount;
    for (const LedgerAccount account : {charges, refunds, disputes, transfers}) {
      // The gateway may or may not have taken the money of a refund that is pending.
      const std::int64_t pending = account == refunds ? moved.pending_refunds : 0;
      const std::int64_t sum = moved.sums[account];
      if (moved.inexact.contains(account) || posted[account] == sum ||
          posted[account] == sum + pending)
        continue;
      detail += (detail.empty() ? "" : "; ") + std::string{name_of(account)} + " add up to " +
                scope.both({sum}, {posted[account]});
    }
    if (!detail.empty()) report("balance_mismatch", payment.detail, std::move(detail));
  }

  void check_missing() const {
    // For what was adopted after a restore, or made in the dashboard, the journal has only the time
    // when it learned of it.
    const TimeMs started_at = payment.is_adopted() ? order.placed_at : payment.at;
    for (const Refund& refund : payment.refunds) {
      const bool may_be_older = refund.origin == Refund::Origin::dashboard ||
                                refund.origin == Refund::Origin::shop_operator;
      if (!refund.reference.empty() && scope.contains(refund.at) &&
          (!may_be_older || scope.contains(started_at)) && !ledger.find(refund.reference))
        report("refund_mismatch", refund.reference, "the gateway does not have this refund");
    }
    if (payment.status != Status::captured || !scope.contains(started_at) ||
        !scope.contains(payment.at))
      return;
    const GatewayRecord* charge = ledger.find(payment.detail);
    if (!charge || !charge->is_paid)
      return report(
          "sale_without_charge", payment.detail,
          "the gateway has no successful charge for this sale of " + scope.text(order.total()));
    if (!payment.terms.destination.empty() && !ledger.transfer_of(payment.detail))
      report("transfer_mismatch", payment.detail, "the gateway has no transfer to the seller");
  }
};

}  // namespace

void GatewayLedger::add(GatewayRecord record) {
  std::string id = record.id;
  if (records_.contains(id)) return;
  if (record.payment) by_payment_[*record.payment].push_back(id);
  if (!record.charge.empty()) by_charge_[record.charge].push_back(id);
  if (record.payout) note_payout(*record.payout);
  records_.emplace(std::move(id), std::move(record));
}

// A reversal shows a transfer that is too old to be listed.
void GatewayLedger::add(BalanceChange change) {
  if (auto transfer = std::exchange(change.transfer, std::nullopt)) {
    if (transfer->payout)
      note_payout(*transfer->payout);
    else if (!transfer->charge.empty())
      add(*std::move(transfer));
  }
  history_.value().add(std::move(change));
}

void GatewayLedger::note_payout(const GatewayPayout& payout) {
  Transfer& known = payouts_.try_emplace(payout.transfer.reference, payout).first->second.transfer;
  known.reversed = std::max(known.reversed, payout.transfer.reversed);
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

const GatewayRecord* GatewayLedger::transfer_of(const std::string& charge) const {
  for (const GatewayRecord* record : of_charge(charge))
    if (record->kind == GatewayRecord::Kind::transfer) return record;
  return nullptr;
}

Money GatewayLedger::kept_of(const GatewayRecord& charge) const {
  std::int64_t kept = charge.is_paid ? charge.amount.minor : 0;
  if (charge.origin) kept -= charge.origin->other_refunds.minor;
  for (const GatewayRecord* record : of_charge(charge.id)) {
    const bool is_refund = record->kind == GatewayRecord::Kind::refund &&
                           record->refund_status != Refund::Status::failed;
    if (is_refund || record->is_chargeback()) kept -= record->amount.minor;
  }
  return {std::max<std::int64_t>(kept, 0)};
}

void GatewayLedger::note_payment(const Order::Payment& payment) {
  if (by_payment_.contains(payment.id)) compared_.insert(payment.id);
  if (!payment.has_charge()) return;
  if (history_) history_->claim(payment.detail);
  if (!payment.books || !pays_out(payment)) return;
  if (!payment.books->payee.text.empty()) payees_.insert(payment.books->payee);
}

PaymentDifferences GatewayLedger::compare(const OrderId& id, const Order::State& order) {
  PaymentDifferences found;
  if (order.is_free()) return found;
  for (const Order::Payment& payment : order.payments) {
    if (payment.counter() || payment.basket()) continue;
    if (payment.mode() != scope_.mode && payment.mode() != PaymentMode::unrecorded) continue;
    note_payment(payment);
    PaymentComparison{*this, scope_, id, order, payment, found}.run();
  }
  return found;
}

std::vector<UnknownPayment> GatewayLedger::unknown_records() const {
  std::vector<UnknownPayment> found;
  for (const auto& [id, record] : records_) {
    if (!record.payment || compared_.contains(*record.payment)) continue;
    if (!record.is_payable && !record.is_paid) continue;
    UnknownPayment& unknown =
        found.emplace_back(UnknownPayment{record, record.at, kept_of(record)});
    Money undone;
    for (const GatewayRecord* each : of_charge(record.id)) {
      if (each->kind == GatewayRecord::Kind::refund || each->is_chargeback())
        undone.minor += each->amount.minor;
      if (const auto dispute = open_or_lost_dispute(*each)) unknown.disputes.push_back(*dispute);
    }
    unknown.is_undone = undone >= record.amount;
    for (const auto& related : by_payment_.at(*record.payment))
      unknown.started_at = std::min(unknown.started_at, records_.at(related).at);
  }
  std::sort(found.begin(), found.end(), [](const UnknownPayment& a, const UnknownPayment& b) {
    return std::tie(a.record.at, a.record.payment) < std::tie(b.record.at, b.record.payment);
  });
  return found;
}

PaymentDifferences GatewayLedger::unknown_payments() const {
  PaymentDifferences found;
  for (const UnknownPayment& unknown : unknown_records()) {
    const GatewayRecord& record = unknown.record;
    const PaymentId& payment = record.payment.value();
    if (!record.is_payable && unknown.kept == Money{}) continue;
    std::string detail = "the journal does not have this payment of " + scope_.text(record.amount);
    for (const auto& related : by_payment_.at(payment))
      if (related != record.id) detail += ", see also " + related;
    found.push_back({"unknown_payment", std::nullopt, payment, record.id, std::move(detail)});
  }
  return found;
}

std::map<UserId, std::vector<ListedPayout>> GatewayLedger::payouts_by_payee() const {
  std::map<UserId, std::vector<ListedPayout>> all;
  for (const UserId& payee : payees_) all.try_emplace(payee);
  for (const auto& [id, payout] : payouts_) {
    ListedPayout& listed = all[payout.payee].emplace_back(ListedPayout{payout});
    if (!history_ || !find(id)) continue;
    const MovedMoney moved = history_->of_transfer(id);
    if (moved.inexact.empty() && !(moved.is_empty && scope_.is_recent(payout.transfer.at)))
      listed.moved = Money{moved.sums[LedgerAccount::transfers]};
  }
  return all;
}

std::vector<Treasury::DayCosts> GatewayLedger::costs_by_day(const std::set<UserId>& payees,
                                                            const std::string& zone) {
  if (!history_) return {};
  for (const auto& [id, payout] : payouts_)
    if (payees.contains(payout.payee)) history_->claim(id);
  return history_->costs_by_day(books_of(scope_.mode), zone);
}

}  // namespace usher
