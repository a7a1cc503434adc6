#include "actors/market/ledger/reconciliation_restore.hpp"

#include <algorithm>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/paced_call.hpp"

namespace usher {
namespace recovery {
namespace {

bool names_this_shop(const UnknownPayment& unknown) {
  return unknown.has_order || unknown.has_buyer || unknown.has_payee;
}

// Answers with the gateway's definite refusal, or with an empty text.
Task<std::string> undo_at_gateway(Invocation call, const GatewayRecord& record) {
  const std::function<AdminResult<std::string>()> work =
      [admin = call.market.ledger.gateway().admin(), record] {
        return admin->undo_lost_payment(record);
      };
  const auto endpoint =
      record.is_paid ? GatewayEndpoint::create_refund : GatewayEndpoint::cancel_intent;
  return Task<std::string>{[call, endpoint, work](const Callback<std::string>& done) {
    call_paced<std::string>(call.market.payments, endpoint, work, call.deadline(),
                            [done](const AdminResult<std::string>& result) {
                              if (!result && result.error().kind != AdminFailure::Kind::rejected)
                                return done(failed_with(Failure::unknown));
                              done(result ? std::string{} : result.error().why);
                            });
  }};
}

// Unless it `may_refund`, this is rejected if the order has ended.
Task<Seen<Order>> adopt(Invocation call, PaymentMode mode, GatewayRecord charge, bool may_refund) {
  const PaymentOrigin& origin = charge.origin.value();
  const OrderId id = origin.order.value();
  AskOptions options = call.ask_options();
  if (!may_refund) {
    const auto order =
        co_await task_of(call.market.orders, &OrderService::get, id, call.deadline());
    if (!order || order->state->find_payment(charge.payment.value())) co_return order;
    if (order->state->status != Order::Status::created)
      co_return rejected_as(Rejection::stale_version);
    options.if_version = order->version;
  }
  const PaymentTerms terms{mode, true, 0, origin.destination, std::min(origin.fee, charge.amount)};
  const Order::Command command =
      Order::AdoptPayment{charge.payment.value(), terms, origin.books, origin.intent, charge.id};
  co_return co_await task_of(call.market.orders, &OrderService::ask, id, command, options);
}

Task<Seen<Treasury>> tell_buyer(Invocation call, const UnknownPayment& lost) {
  const PaymentOrigin& origin = lost.record.origin.value();
  Treasury::NoteLostPayment note{{lost.record.id, {}, origin.title, lost.kept}};
  if (lost.has_buyer)
    note.payment.buyer = origin.buyer;
  else if (!origin.address.empty())
    note.payment.address = origin.address;
  return task_of(call.market.ledger, &LedgerService::ask_treasury, Treasury::Command{note},
                 call.ask_options());
}

}  // namespace
}  // namespace recovery

void RestoreTimes::note(const Order::State& order) {
  const auto take = [this](TimeMs at) {
    if (at <= restored_at) backup_at = std::max(backup_at, at);
  };
  take(order.placed_at);
  for (const Order::Payment& payment : order.payments) take(payment.at);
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
    if (!record.origin || !record.anomaly.empty() || record.at > times.restored_at) continue;
    const bool can_be_undone = record.is_payable || (each.kept > Money{} && !each.is_disputed);
    const bool is_ours = record.at >= earliest && (!is_shared || recovery::names_this_shop(each));
    if ((record.is_paid && each.has_order) || (can_be_undone && is_ours)) plan.lost.push_back(each);
  }
  return plan;
}

Task<bool> has_account(Invocation call, UserId user) {
  if (user.text.empty()) co_return false;
  const auto account = co_await task_of(call.market.accounts, &AccountService::account_of, user);
  if (!account && !is(account.error(), Rejection::not_found))
    co_return tl::unexpected{account.error()};
  co_return account.has_value();
}

Task<UnknownPayment> identify_payment(Invocation call, UnknownPayment unknown) {
  if (!unknown.record.origin) co_return unknown;
  const PaymentOrigin origin = *unknown.record.origin;
  if (origin.order) {
    const auto sale = co_await read_sale(call.market, *origin.order, call.deadline());
    if (!sale && !is(sale.error(), Rejection::not_found)) co_return tl::unexpected{sale.error()};
    unknown.has_order = sale && sale->order.state->total() == unknown.record.amount;
    if (unknown.has_order) {
      unknown.is_order_open = sale->order.state->status == Order::Status::created;
      unknown.record.origin->books.payee = sale->seller;  // release 0.3.0 did not name the payee
      co_return unknown;
    }
  }
  const auto buyer = co_await has_account(call, origin.buyer);
  if (!buyer) co_return tl::unexpected{buyer.error()};
  unknown.has_buyer = *buyer;
  if (unknown.has_buyer) co_return unknown;
  const auto payee = co_await has_account(call, origin.books.payee);
  if (!payee) co_return tl::unexpected{payee.error()};
  unknown.has_payee = *payee;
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
  outcome.repaired = true;
  if (lost.has_order) outcome.order = record.origin.value().order;

  if (record.is_paid && lost.has_order) {
    const auto order = co_await recovery::adopt(call, scope.mode, record, may_refund);
    if (!order) co_return tl::unexpected{order.error()};
    const Order::Payment* sale = order->state->captured_payment();
    outcome.detail += sale && sale->id == outcome.payment
                          ? "; it now pays for its order"
                          : "; its order cannot use it any more, and refunds it";
    co_return outcome;
  }
  if (record.is_paid) {
    const auto told = co_await recovery::tell_buyer(call, lost);
    if (!told) co_return tl::unexpected{told.error()};
  }
  const auto refusal = co_await recovery::undo_at_gateway(call, record);
  if (!refusal) co_return tl::unexpected{refusal.error()};
  outcome.repaired = refusal->empty();
  if (!outcome.repaired)
    outcome.detail += ", and it could not be undone: " + *refusal;
  else if (!record.is_paid)
    outcome.detail += "; its intent is cancelled";
  else if (lost.has_buyer || !record.origin.value().address.empty())
    outcome.detail += " and its order; it is refunded";
  else
    outcome.detail += " and its order; it is refunded, but its buyer is unknown and was not told";
  co_return outcome;
}

}  // namespace usher
