#include "actors/market/ledger/books.hpp"

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "actors/market/ledger/restore_wait.hpp"
#include "actors/market/sales/clearing.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {
namespace book_cases {
namespace {

constexpr std::size_t orders_at_once = 64;

Task<Seen<Order>> instruct(Invocation call, OrderId id, Order::Instruction instruction) {
  co_await open_order_books(call, id);
  const Order::Command command = Order::Instruct{instruction};
  co_return co_await call.market.orders.ask(id, command, call.ask_options());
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
  if (!request.void_reason) co_await require_reconciled(call);
  auto order = co_await market.payments.refund(id, request, call.deadline());
  const Order::Payment* payment = order.state->captured_payment();
  const Refund* refund = payment ? payment->find_refund(request.id) : nullptr;
  if (!refund || !refund->awaits_cover) co_return order;
  // If this fails the refund stays requested, and the next payout run decides.
  co_await attempt(settle_with(call, payment->books.value().payee, /*is_asked=*/true));
  const auto later = co_await attempt(market.payments.refund(id, request, call.deadline()));
  co_return later.value_or(order);
}

Task<Seen<Order>> sync_order(Invocation call, PaymentLocation payment, SyncTopic topic) {
  if (topic != SyncTopic::payment) co_await require_reconciled(call);
  co_return co_await call.market.payments.sync(payment, topic, call.deadline());
}

Task<Seen<Order>> instruct_order(Invocation call, OrderId order, Order::Instruction instruction) {
  if (!call.caller.is_operator) co_return rejected_as(Rejection::not_owner);
  co_await require_reconciled(call);
  co_return co_await book_cases::instruct(call, order, instruction);
}

Task<std::size_t> instruct_show(Invocation call, ShowId show, Order::Instruction instruction) {
  if (!call.caller.is_operator) co_return rejected_as(Rejection::not_owner);
  co_await require_reconciled(call);
  std::size_t changed = 0;
  PageRequest wanted{book_cases::orders_at_once, {}, "ledger"};
  do {
    const auto page = co_await call.market.ledger.paid_orders_of(show, wanted);
    std::vector<Task<Seen<Order>>> tasks;
    for (const OrderRow& row : page.rows)
      if (book_cases::would_change(row.state, instruction, call.market.now()))
        tasks.push_back(book_cases::instruct(call, row.id, instruction));
    changed += co_await usher::all_of(std::move(tasks));
    wanted.after = page.next;
  } while (wanted.after);
  co_return changed;
}

Task<Seen<Order>> open_order_books(Invocation call, OrderId id) {
  const auto order = co_await call.market.orders.get(id, call.deadline());
  if (has_books(*order.state)) co_return order;
  co_return co_await clear_order(call.market, order.state->clearer(), id, call.deadline());
}

}  // namespace usher
