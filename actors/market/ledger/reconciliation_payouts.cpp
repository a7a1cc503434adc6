#include "actors/market/ledger/reconciliation_payouts.hpp"

#include <algorithm>

#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "actors/market/sales/payment_service.hpp"

namespace usher {
namespace payout_comparison {
namespace {

bool is_under_way(const Payouts& payouts, const Transfer& transfer) {
  const auto& step = payouts.step;
  if (!step) return false;
  return step->reverses ? step->reverses->reference == transfer.reference
                        : step->id == transfer.step;
}

Task<Seen<Seller>> read_payee(Invocation call, UserId payee) {
  return call.market.ledger.get_payee(std::move(payee), call.deadline());
}

Task<Seen<Seller>> recover_payee(Invocation call, UserId payee, std::string account) {
  co_await call.market.payments.record_payout_account(payee, account, true, call.deadline());
  co_return co_await read_payee(call, payee);
}

}  // namespace
}  // namespace payout_comparison

PaymentDifferences compare_payouts(const ReconciliationScope& scope, const UserId& payee,
                                   const Payouts& payouts,
                                   const std::vector<ListedPayout>& listed) {
  PaymentDifferences found;
  const auto report = [&](std::string_view kind, const Transfer& transfer,
                          const std::string& what) {
    found.push_back({kind, std::nullopt, PaymentId{transfer.step.bytes()}, transfer.reference,
                     "the payout of " + scope.text(transfer.amount) + " to the user " + payee.text +
                         " " + what});
  };
  for (const ListedPayout& each : listed) {
    const Transfer& transfer = each.payout.transfer;
    if (payout_comparison::is_under_way(payouts, transfer)) continue;
    const auto known =
        std::find_if(payouts.transfers.begin(), payouts.transfers.end(),
                     [&](const Transfer& kept) { return kept.reference == transfer.reference; });
    if (known == payouts.transfers.end()) {
      if (transfer.at > payouts.forgotten_until)
        report("transfer_mismatch", transfer, "is not in the journal");
      continue;
    }
    // The journal was read later, so it may know of a newer reversal.
    const Money posted{known->reversed.minor - known->amount.minor};
    if (known->amount != transfer.amount)
      report("transfer_mismatch", transfer, "is " + scope.text(known->amount) + " in the journal");
    else if (known->reversed < transfer.reversed)
      report("transfer_mismatch", transfer,
             "is reversed by " + scope.both(transfer.reversed, known->reversed));
    else if (known->reversed == transfer.reversed && each.moved && *each.moved != posted)
      report("balance_mismatch", transfer, "has moved " + scope.both(*each.moved, posted));
  }
  for (const Transfer& transfer : payouts.transfers) {
    const auto is_same = [&](const ListedPayout& each) {
      return each.payout.transfer.reference == transfer.reference;
    };
    if (transfer.mode == books_of(scope.mode) && scope.contains(transfer.at) &&
        !scope.is_recent(transfer.at) && std::none_of(listed.begin(), listed.end(), is_same))
      report("transfer_mismatch", transfer, "is not at the gateway");
  }
  return found;
}

Task<PayeeReport> reconcile_payee(Invocation call, ReconciliationScope scope, UserId payee,
                                  std::vector<ListedPayout> listed, PayeeCheck check) {
  auto seller = co_await attempt(payout_comparison::read_payee(call, payee));
  if (!seller && is(seller.error(), Rejection::not_found) && check == PayeeCheck::recovering &&
      !listed.empty())
    seller = co_await attempt(
        payout_comparison::recover_payee(call, payee, listed.front().payout.account));
  if (!seller && !is(seller.error(), Rejection::not_found))
    co_return std::unexpected{seller.error()};

  Payouts payouts;
  if (seller) payouts = seller->state->payouts.value_or(Payouts{});
  PayeeReport report{seller.has_value(), compare_payouts(scope, payee, payouts, listed)};
  const bool reads_all =
      check != PayeeCheck::routine && !(listed.empty() && payouts.transfers.empty());
  if (!seller || (report.differences.empty() && !reads_all)) co_return report;
  const auto recorded = co_await attempt(record_transfers(call, payee));
  // Until a restored shop has every transfer, it could repeat one.
  if (!recorded && reads_all) co_return std::unexpected{recorded.error()};
  if (!recorded) co_return report;
  const auto left =
      compare_payouts(scope, payee, recorded->state->payouts.value_or(Payouts{}), listed);
  for (PaymentDifference& difference : report.differences)
    difference.repaired = !difference.is_in(left);
  co_return report;
}

}  // namespace usher
