#include "actors/market/ledger/books.hpp"

#include <algorithm>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/task_group.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "actors/market/ledger/restore_wait.hpp"
#include "actors/market/sales/clearing.hpp"
#include "actors/market/sales/order_service.hpp"

namespace usher {
namespace book_cases {
namespace {

constexpr std::size_t orders_at_once = 64;

Task<Seen<Order>> open_books(Invocation call, OrderId id) {
  const auto order = co_await task_of(call.market.orders, &OrderService::get, id, call.deadline());
  if (!order || has_books(*order->state)) co_return order;
  co_return co_await clear_order(call.market, order->state->clearer(), id, call.deadline());
}

Task<Seen<Order>> instruct(Invocation call, OrderId id, Order::Instruction instruction) {
  auto opened = co_await open_books(call, id);
  if (!opened) co_return opened;
  const Order::Command command = Order::Instruct{instruction};
  co_return co_await task_of(call.market.orders, &OrderService::ask, id, command,
                             call.ask_options());
}

bool would_change(const Order::State& order, Order::Instruction instruction, TimeMs now) {
  if (!has_books(order)) return true;
  const auto decided = Order::decide(&order, Order::Instruct{instruction}, now);
  return decided && !decided->events.empty();
}

}  // namespace
}  // namespace book_cases

Task<Seen<Order>> refund_order(Invocation call, OrderId id, RefundRequest request) {
  Market& market = call.market;
  request.member = call.caller.user.value_or(UserId{});
  if (!request.void_reason) {
    const auto known = co_await require_reconciled(call);
    if (!known) co_return tl::unexpected{known.error()};
  }
  auto order =
      co_await task_of(market.payments, &PaymentService::refund, id, request, call.deadline());
  const Order::Payment* payment = order ? order->state->captured_payment() : nullptr;
  const Refund* refund = payment ? payment->find_refund(request.id) : nullptr;
  if (!refund || !refund->awaits_cover) co_return order;
  // If this fails the refund stays requested, and the next payout run decides.
  static_cast<void>(co_await settle_with(call, payment->books.value().payee, /*is_asked=*/true));
  const auto later =
      co_await task_of(market.payments, &PaymentService::refund, id, request, call.deadline());
  co_return later ? later : order;
}

Task<Seen<Order>> sync_order(Invocation call, PaymentLocation payment, SyncTopic topic) {
  if (topic != SyncTopic::payment) {
    const auto reconciled = co_await require_reconciled(call);
    if (!reconciled) co_return tl::unexpected{reconciled.error()};
  }
  co_return co_await task_of(call.market.payments, &PaymentService::sync, payment, topic,
                             call.deadline());
}

Task<Seen<Order>> instruct_order(Invocation call, OrderId order, Order::Instruction instruction) {
  if (!call.caller.is_operator) co_return rejected_as(Rejection::not_owner);
  if (!all_nodes_read_release_0_4()) co_return awaits_upgrade();
  const auto known = co_await require_reconciled(call);
  if (!known) co_return tl::unexpected{known.error()};
  co_return co_await book_cases::instruct(call, order, instruction);
}

Task<std::size_t> instruct_show(Invocation call, ShowId show, Order::Instruction instruction) {
  if (!call.caller.is_operator) co_return rejected_as(Rejection::not_owner);
  if (!all_nodes_read_release_0_4()) co_return awaits_upgrade();
  const auto known = co_await require_reconciled(call);
  if (!known) co_return tl::unexpected{known.error()};
  std::size_t changed = 0;
  PageRequest wanted{book_cases::orders_at_once, {}, "ledger"};
  do {
    const auto page =
        co_await task_of(call.market.ledger, &LedgerService::paid_orders_of, show, wanted);
    if (!page) co_return tl::unexpected{page.error()};
    std::vector<Task<Seen<Order>>> tasks;
    for (const OrderRow& row : page->rows)
      if (book_cases::would_change(row.state, instruction, call.market.now()))
        tasks.push_back(book_cases::instruct(call, row.id, instruction));
    const auto told = co_await usher::all_of(std::move(tasks));
    if (!told) co_return told;
    changed += *told;
    wanted.after = page->next;
  } while (wanted.after);
  co_return changed;
}

Task<std::size_t> open_old_books(Invocation call) {
  for (std::size_t opened = 0;;) {
    const auto ids = co_await task_of(call.market.ledger, &LedgerService::unopened_orders,
                                      book_cases::orders_at_once);
    if (!ids) co_return tl::unexpected{ids.error()};
    if (ids->empty()) co_return opened;
    std::vector<Task<Seen<Order>>> tasks;
    for (const OrderId& id : *ids) tasks.push_back(book_cases::open_books(call, id));
    const auto count = co_await usher::all_of(std::move(tasks));
    if (!count) co_return count;
    opened += *count;
  }
}

}  // namespace usher
