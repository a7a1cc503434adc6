#include "http/ledger/overview.hpp"

#include <algorithm>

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
    const auto page = co_await call.market.ledger.orders_in(list, any_payee, wanted);
    for (const OrderRow& row : page.rows)
      if (!visit(row.state)) co_return true;
    if (!page.next) co_return true;
    visited += page.rows.size();
    wanted.after = page.next;
  }
  co_return false;
}

Task<LedgerOverview> read_overview(Invocation call, bool was_restored, std::string zone) {
  const LedgerService& ledger = call.market.ledger;
  LedgerOverview overview{books_of(ledger.gateway().mode())};
  // This comes first, because it records the time of the restore. The sandbox keeps no records, so
  // it is never reconciled.
  if (was_restored && overview.mode != PaymentMode::sandbox) {
    const auto treasury = co_await ledger.treasury(call.deadline());
    overview.restored_at = treasury.state->restored_at;
    const auto payees = co_await ledger.unpaid_payees();
    for (const PayeeBalance& each : payees) {
      if (each.payable <= Money{}) continue;
      overview.overpaid[each.payee] = each.payable;
      const auto account =
          co_await attempt(call.market.payments.payout_account(each.payee, call.deadline()));
      if (account) overview.gateway_accounts[each.payee] = account->id;
    }
  }

  const std::optional<UserId> whole_shop;
  if (zone.empty()) {
    overview.months = co_await ledger.months_of(whole_shop);
  } else {
    overview.months = co_await ledger.local_months_of(whole_shop, zone);
    overview.time_zone = std::move(zone);
    for (MonthTotals& month : overview.months)
      std::erase_if(month.other,
                    [](const Posting& each) { return is_only_for_venue(each.account); });
  }

  const auto unopened = co_await ledger.unopened_orders(surveyed_orders_max);
  overview.unopened_orders = std::min(unopened.size(), surveyed_orders_max);

  const auto add_debts = [&overview](const Order::State& order) {
    overview.add_debts(order);
    return true;
  };
  const bool is_complete = co_await visit_money_list(call, MoneyList::debts, add_debts);
  overview.is_truncated = !is_complete;
  co_return overview;
}

}  // namespace usher::http
