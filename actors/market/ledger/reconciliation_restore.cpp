#include "actors/market/ledger/reconciliation_restore.hpp"

#include <algorithm>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/restore_notices.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/clearing.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/paced_call.hpp"

namespace usher {
namespace recovery {
namespace {

bool names_this_shop(const UnknownPayment& unknown) {
  return unknown.has_order || unknown.has_buyer || unknown.has_payee;
}

Task<AdminResult<std::string>> cancel_intent(Invocation call, const std::string& intent) {
  return at_gateway<std::string>(call, GatewayEndpoint::cancel_intent,
                                 [admin = call.market.ledger.gateway().admin(), intent] {
                                   return admin->cancel_lost_intent(intent);
                                 });
}

Order::Command adoption_of(const UnknownPayment& lost, PaymentMode mode) {
  const GatewayRecord& charge = lost.record;
  const PaymentOrigin& origin = charge.origin.value();
  const PaymentTerms terms{mode, true, 0, origin.destination, std::min(origin.fee, charge.amount)};
  Order::AdoptPayment adopt{charge.payment.value(), terms, origin.books, origin.intent, charge.id};
  if (lost.is_undone) adopt.is_undone = true;
  if (!lost.disputes.empty()) adopt.disputes = lost.disputes;
  if (lost.has_order) return adopt;
  LostOrder order{.ticket = TicketId{origin.order.value().bytes()},
                  .buyer = origin.buyer,
                  .title = origin.title,
                  .total = charge.amount,
                  .paid_at = charge.at,
                  .unreturned = lost.kept};
  if (origin.resale) order.resale = *origin.resale;
  adopt.lost = std::move(order);
  return adopt;
}

// Unless it `may_refund`, this is rejected if the order has ended.
Task<Seen<Order>> adopt(Invocation call, PaymentMode mode, UnknownPayment lost, bool may_refund) {
  const GatewayRecord& charge = lost.record;
  const OrderId id = charge.origin.value().order.value();
  AskOptions options = call.ask_options();
  if (!may_refund) {
    const auto order = co_await call.market.orders.get(id, call.deadline());
    if (order.state->find_payment(charge.payment.value())) co_return order;
    if (order.state->status != Order::Status::created)
      co_return rejected_as(Rejection::stale_version);
    options.if_version = order.version;
  }
  const Order::Command command = adoption_of(lost, mode);
  auto adopted = co_await call.market.orders.ask(id, command, options);
  // Clearing tells held money when its show ends. Without this, it is told before the release.
  if (adopted.state->show && adopted.state->release_at())
    co_await attempt(clear_order(call.market, adopted.state->clearer(), id, call.deadline()));
  co_return adopted;
}

std::string outcome_of_adoption(const ReconciliationScope& scope, const UnknownPayment& lost,
                                const Order::State& order) {
  const Order::Payment* sale = order.captured_payment();
  if (sale && sale->id == lost.record.payment) return "; it now pays for its order";
  const std::string text = lost.has_order ? "; its order cannot use it any more" : " and its order";
  if (lost.kept == Money{}) return text + "; it has already gone back to the buyer";
  const bool is_told =
      lost.has_order || lost.has_buyer || !lost.record.origin.value().address.empty();
  const std::string owed =
      lost.kept == lost.record.amount ? "it" : scope.text(lost.kept) + " of it";
  return text + "; " + owed + " is owed to the buyer" +
         (is_told ? "" : ", but its buyer is unknown and was not told");
}

Task<bool> has_account(Invocation call, UserId user) {
  if (user.text.empty()) co_return false;
  const auto account = co_await attempt(call.market.accounts.account_of(user));
  if (!account && !is(account.error(), Rejection::not_found))
    co_return std::unexpected{account.error()};
  co_return account.has_value();
}

}  // namespace
}  // namespace recovery

void RestoreTimes::note(const Order::State& order) {
  if (order.is_lost) return;
  const auto take = [&](TimeMs at) {
    if (at <= std::min(backup_end, restored_at)) backup_at = std::max(backup_at, at);
  };
  take(order.placed_at);
  for (const Order::Payment& payment : order.payments) take(payment.at);
}

bool RestoreTimes::has_undone_resale(const Order::State& order) const {
  // The order of an adopted payment tells the reseller itself.
  const auto was_paid = [](const Order::Payment& each) {
    return each.has_charge() && !each.is_adopted();
  };
  return order.resale && order.status == Order::Status::cancelled && order.placed_at <= backup_at &&
         order.ended_at > backup_at && std::ranges::any_of(order.payments, was_paid);
}

RecoveryPlan plan_recovery(const RestoreTimes& times, const std::vector<UnknownPayment>& unknown) {
  const TimeMs earliest = times.backup_at - ReconciliationScope::grace_ms;
  RecoveryPlan plan;
  // The restore cannot have lost a payment before the backup or after the restore.
  bool is_shared = false;
  for (const UnknownPayment& each : unknown) {
    if (each.kept == Money{}) continue;
    const bool is_later = each.started_at > times.restored_at;
    if (is_later && recovery::names_this_shop(each)) return {each.record.id, {}};
    is_shared = is_shared || is_later || each.record.at < earliest;
  }
  for (const UnknownPayment& each : unknown) {
    const GatewayRecord& record = each.record;
    if (!record.origin || !record.origin->order || !record.anomaly.empty() ||
        record.at > times.restored_at)
      continue;
    const bool is_ours = record.at >= earliest && (!is_shared || recovery::names_this_shop(each));
    if ((record.is_paid && each.has_order) || is_ours) plan.lost.push_back(each);
  }
  // Of two payments for one order, the one that was not refunded is to pay for it.
  const auto returned = [](const UnknownPayment& each) {
    return each.record.amount.minor - each.kept.minor;
  };
  std::stable_sort(plan.lost.begin(), plan.lost.end(),
                   [&](const auto& a, const auto& b) { return returned(a) < returned(b); });
  // A sale is completed before the loss of its resale is announced.
  std::stable_partition(plan.lost.begin(), plan.lost.end(),
                        [](const auto& each) { return each.is_order_open; });
  return plan;
}

Task<UnknownPayment> identify_payment(Invocation call, UnknownPayment unknown) {
  if (!unknown.record.origin) co_return unknown;
  const PaymentOrigin origin = *unknown.record.origin;
  if (origin.order) {
    const auto sale = co_await attempt(read_sale(call.market, *origin.order, call.deadline()));
    if (!sale && !is(sale.error(), Rejection::not_found)) co_return std::unexpected{sale.error()};
    unknown.has_order =
        sale && !sale->order.state->is_lost && sale->order.state->total() == unknown.record.amount;
    if (unknown.has_order) {
      unknown.is_order_open = sale->order.state->status == Order::Status::created;
      unknown.record.origin->books.payee = sale->seller;  // release 0.3.0 did not name the payee
      co_return unknown;
    }
  }
  unknown.has_buyer = co_await recovery::has_account(call, origin.buyer);
  if (unknown.has_buyer) co_return unknown;
  unknown.has_payee = co_await recovery::has_account(call, origin.books.payee);
  co_return unknown;
}

Task<PaymentDifference> recover_payment(Invocation call, ReconciliationScope scope,
                                        UnknownPayment lost, bool may_refund) {
  const GatewayRecord& record = lost.record;
  PaymentDifference outcome;
  outcome.kind = "unknown_payment";
  outcome.payment = record.payment.value();
  outcome.gateway_id = record.id;
  outcome.detail = "the restore lost this payment of " + scope.text(record.amount);
  if (record.is_paid || lost.has_order) outcome.order = record.origin.value().order;
  if (!record.is_paid) {
    const auto cancelled = co_await recovery::cancel_intent(call, record.id);
    outcome.repaired = cancelled.has_value();
    outcome.detail += outcome.repaired ? "; its intent is cancelled"
                                       : ", and could not cancel it: " + cancelled.error().why;
    co_return outcome;
  }
  // This comes first, because a later run does not return to a payment that is adopted.
  if (!lost.is_order_open && record.origin->resale) co_await tell_givers(call, record);
  const auto order = co_await attempt(recovery::adopt(call, scope.mode, lost, may_refund));
  if (!order && !is(order.error(), Rejection::payment_mismatch))
    co_return std::unexpected{order.error()};
  outcome.repaired = order.has_value();
  outcome.detail += order ? recovery::outcome_of_adoption(scope, lost, *order->state)
                          : ", and its order has another total";
  co_return outcome;
}

}  // namespace usher
