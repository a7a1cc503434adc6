#include "actors/market/migration/old_books.hpp"

#include <algorithm>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/books.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/sales/clearing.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {
namespace {

constexpr std::size_t old_orders_at_once = 64;

}  // namespace

Task<std::size_t> open_old_books(Invocation call) {
  for (std::size_t opened = 0;;) {
    const auto ids = co_await call.market.ledger.unopened_orders(old_orders_at_once);
    if (ids.empty()) co_return opened;
    std::vector<Task<Seen<Order>>> tasks;
    for (const OrderId& id : ids) tasks.push_back(open_order_books(call, id));
    opened += co_await usher::all_of(std::move(tasks));
  }
}

Task<> review_unpaid_resales(Invocation call) {
  using enum LedgerAccount;
  const auto months = co_await call.market.ledger.months_of(std::nullopt);
  const auto has_posted = [&](LedgerAccount account) {
    return std::ranges::any_of(months, [account](const MonthTotals& month) {
      return Balances{month.sales}[account] != 0;
    });
  };
  // Only a shop that has sold both with and without payouts is searched.
  if (!has_posted(takings) || !(has_posted(held) || has_posted(payable) || has_posted(transfers)))
    co_return {};
  PageRequest wanted{old_orders_at_once, {}, "unpaid resales"};
  do {
    const auto page = co_await call.market.payments.all_orders(wanted);
    for (const OrderRow& row : page.rows)
      if (lacks_payout(row.state))
        co_await clear_order(call.market, row.state.clearer(), row.id, call.deadline());
    wanted.after = page.next;
  } while (wanted.after);
  co_return {};
}

}  // namespace usher
