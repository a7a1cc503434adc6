#include "actors/market/sales/order_access.hpp"

#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {

Action OrderSale::refund_action() const {
  const Order::Payment* payment = order.state->captured_payment();
  if (payment && counter_tender(*payment)) return Action::sell_at_counter;
  const auto& resale = order.state->resale;
  return resale && resale->by_payout ? Action::refund_resale : Action::refund_sale;
}

const UserId& OrderSale::first_seller() const {
  const auto& resale = order.state->resale;
  return resale ? resale->seller : seller;
}

Task<OrderSale> read_sale(Market& market, OrderId id, TimeMs deadline) {
  const KeptDeadline kept{deadline, market.now()};
  const auto order = co_await current_order(Invocation::until(market, deadline), id);
  if (const UserId* payee = order.state->payee()) co_return OrderSale{order, *payee};
  const auto ticket =
      co_await market.tickets.get(order.state->ticket.id, kept.seen_at(market.now()));
  co_return OrderSale{order, ticket.state->listing.owner};
}

Task<OrderSale> view_sale(Invocation call, OrderId id) {
  auto sale = co_await read_sale(call.market, id, call.deadline());
  if (!may(call.caller, Action::view_order, sale.order.state->buyer))
    co_await authorise(call, Action::view_sale, sale.seller);
  co_return sale;
}

Answered<Seen<Order>> own_order(const Principal& caller, Seen<Order> order) {
  if (!may(caller, Action::view_order, order.state->buyer))
    return rejected_as(Rejection::not_owner);
  return order;
}

Task<Seen<Order>> read_own_order(Invocation call, OrderId id) {
  auto order = co_await current_order(call, id);
  co_return own_order(call.caller, std::move(order));
}

Task<Seen<Order>> end_hold(Invocation call, OrderId id, std::optional<Version> if_version) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  co_await authorise(call, Action::end_hold, sale.first_seller());
  const Order::Command end = Order::EndHold{call.caller.is_operator};
  const AskOptions options{call.deadline(), if_version};
  co_return co_await call.market.orders.ask(id, end, options);
}

}  // namespace usher
