#include "actors/market/sales/parts.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {
namespace parts {
namespace {

// Further orders are not read. It is far beyond five exchanges with five gift cards each.
constexpr std::size_t traced_orders_max = 200;

// Only a restore can lose an order or what it had prepared. Then this gives false.
Task<bool> tell(Invocation call, OrderId id, Order::Command command) {
  const auto told = co_await attempt(call.market.orders.ask(id, command, call.ask_options()));
  if (!told && !is(told.error(), Rejection::not_found)) co_return std::unexpected{told.error()};
  co_return told.has_value();
}

// The money for an order that is lost goes back.
Task<bool> conclude(Invocation call, OrderId basket, BasketPart part, bool is_paid) {
  const Order::Command decision = Order::Conclude{basket, is_paid};
  const bool is_known = co_await tell(call, part.order, decision);
  if (is_known || !is_paid || part.kind != BasketPart::Kind::order) co_return is_known;
  const Order::Command refund = Order::NoteReturn{{part.order, part.amount}};
  co_return co_await tell(call, basket, refund);
}

Task<bool> ask_for_decision(Invocation call, OrderId id, OrderId basket) {
  const auto read = co_await attempt(call.market.orders.get(basket, call.deadline()));
  if (!read && !is(read.error(), Rejection::not_found)) co_return std::unexpected{read.error()};
  if (read && !read->state->has_ended()) co_return false;
  const bool is_paid = read && read->state->status == Order::Status::complete;
  const Order::Command decision = Order::Conclude{basket, is_paid};
  co_return co_await tell(call, id, decision);
}

Task<bool> send_back(Invocation call, OrderId id, ReturnTotal to) {
  const Order::Command note = Order::NoteReturn{{id, to.amount}};
  co_await tell(call, to.order, note);
  const Order::Command confirm = Order::ConfirmReturn{to};
  co_return co_await tell(call, id, confirm);
}

void add_sources(const Order::State& order, std::vector<OrderId>& sources) {
  const Order::Payment* payment = order.captured_payment();
  if (payment && payment->basket()) sources.push_back(payment->basket()->basket);
  if (!order.basket) return;
  for (const BasketPart& part : order.basket->parts)
    if (part.kind != BasketPart::Kind::order) sources.push_back(part.order);
}

}  // namespace
}  // namespace parts

Task<> conclude_parts(Invocation call, OrderId id, Seen<Order> basket) {
  const Order::State& state = *basket.state;
  if (!state.basket || !state.has_ended()) co_return {};
  std::vector<Task<bool>> telling;
  for (const BasketPart& part : state.basket->parts)
    telling.push_back(parts::conclude(call, id, part, state.status == Order::Status::complete));
  co_await usher::all_of(std::move(telling));
  co_return {};
}

Task<> tell_parts(Invocation call, OrderId basket) {
  const auto read = co_await call.market.orders.get(basket, call.deadline());
  co_return co_await conclude_parts(call, basket, read);
}

Task<> follow_baskets(Invocation call, OrderId id) {
  const auto order = co_await call.market.orders.get(id, call.deadline());
  std::vector<Task<bool>> steps;
  for (const OrderId& basket : awaited_baskets(*order.state))
    steps.push_back(parts::ask_for_decision(call, id, basket));
  for (const ReturnTotal& total : unconfirmed_returns(*order.state))
    steps.push_back(parts::send_back(call, id, total));
  co_await usher::all_of(std::move(steps));
  co_return {};
}

Task<std::vector<OrderRow>> orders_bought_by(Invocation call, OrderId first) {
  std::vector<OrderRow> orders;
  std::vector<OrderId> baskets{first};
  for (std::size_t i = 0; i < baskets.size(); ++i) {
    const auto basket = co_await current_order(call, baskets[i]);
    for (const BasketPart& part : basket.state->basket.value().parts) {
      if (part.kind != BasketPart::Kind::order) continue;
      const auto order = co_await current_order(call, part.order);
      const Order::Payment* payment = order.state->captured_payment();
      if (!payment) continue;
      orders.push_back({part.order, order.version, *order.state});
      for (const Contribution& each : contributions_of(*payment))
        if (each.is_committed && !each.lines.empty() &&
            !std::ranges::contains(baskets, each.basket))
          baskets.push_back(each.basket);
    }
  }
  co_return orders;
}

Task<std::vector<OrderRow>> replacements_of(Invocation call, Seen<Order> order) {
  std::vector<OrderRow> orders;
  const Order::Payment* payment = order.state->captured_payment();
  if (!payment) co_return orders;
  for (const Contribution& each : contributions_of(*payment)) {
    if (!each.is_committed || each.lines.empty()) continue;
    const auto later = co_await orders_bought_by(call, each.basket);
    orders.insert(orders.end(), later.begin(), later.end());
  }
  co_return orders;
}

Task<OrderRow> order_before_exchanges(Invocation call, OrderId id, Seen<Order> order) {
  while (order.state->basket_terms() && order.state->basket_terms()->replaces) {
    id = order.state->basket_terms()->replaces.value().order;
    order = co_await current_order(call, id);
  }
  co_return OrderRow{id, order.version, *order.state};
}

Task<> require_undisputed_sources(Invocation call, Seen<Order> order) {
  std::vector<OrderId> sources;
  std::set<OrderId> traced;
  parts::add_sources(*order.state, sources);
  for (std::size_t i = 0; i < sources.size() && traced.size() < parts::traced_orders_max; ++i) {
    if (!traced.insert(sources[i]).second) continue;
    const auto source = co_await call.market.orders.get(sources[i], call.deadline());
    if (const Order::Payment* paid = source.state->captured_payment(); paid && is_disputed(*paid))
      co_return rejected_as(Rejection::payment_disputed,
                            phrase("The payment behind it is disputed or was charged back"));
    parts::add_sources(*source.state, sources);
  }
  co_return {};
}

}  // namespace usher
