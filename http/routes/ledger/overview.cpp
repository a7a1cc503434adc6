#include "http/routes/ledger/overview.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/payment_service.hpp"

namespace usher::http {

Task<bool> visit_money_list(Invocation call, MoneyList list,
                            std::function<bool(const Order::State&)> visit,
                            std::size_t orders_max) {
  constexpr std::size_t page_orders = 200;
  const UserId any_payee;
  PageRequest wanted{0, {}, "ledger"};
  for (std::size_t visited = 0; visited < orders_max;) {
    wanted.limit = std::min(page_orders, orders_max - visited);
    const auto page =
        co_await task_of(call.market.ledger, &LedgerService::orders_in, list, any_payee, wanted);
    if (!page) co_return tl::unexpected{page.error()};
    for (const OrderRow& row : page->rows)
      if (!visit(row.state)) co_return true;
    if (!page->next) co_return true;
    visited += page->rows.size();
    wanted.after = page->next;
  }
  co_return false;
}

Task<LedgerOverview> read_overview(Invocation call, bool was_restored) {
  const LedgerService& ledger = call.market.ledger;
  LedgerOverview overview{books_of(ledger.gateway().mode())};
  // This comes first, because it records the time of the restore. The sandbox keeps no records, so
  // it is never reconciled.
  if (was_restored && overview.mode != PaymentMode::sandbox) {
    const auto treasury = co_await task_of(ledger, &LedgerService::treasury, call.deadline());
    if (!treasury) co_return tl::unexpected{treasury.error()};
    overview.restored_at = treasury->state->restored_at;
    const auto payees = co_await task_of(ledger, &LedgerService::unpaid_payees);
    if (!payees) co_return tl::unexpected{payees.error()};
    for (const PayeeBalance& each : *payees) {
      if (each.payable <= Money{}) continue;
      overview.overpaid[each.payee] = each.payable;
      const auto account = co_await task_of(call.market.payments, &PaymentService::payout_account,
                                            each.payee, call.deadline());
      if (account) overview.gateway_accounts[each.payee] = account->id;
    }
  }

  const std::optional<UserId> whole_shop;
  auto months = co_await task_of(ledger, &LedgerService::months_of, whole_shop);
  if (!months) co_return tl::unexpected{months.error()};
  overview.months = *std::move(months);

  const auto unopened =
      co_await task_of(ledger, &LedgerService::unopened_orders, surveyed_orders_max);
  if (!unopened) co_return tl::unexpected{unopened.error()};
  overview.unopened_orders = std::min(unopened->size(), surveyed_orders_max);

  auto visiting = visit_money_list(call, MoneyList::debts, [&overview](const Order::State& order) {
    overview.add_debts(order);
    return true;
  });
  const auto is_complete = co_await visiting;
  if (!is_complete) co_return tl::unexpected{is_complete.error()};
  overview.is_truncated = !*is_complete;
  co_return overview;
}

}  // namespace usher::http
