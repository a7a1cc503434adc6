#include "actors/market/sales/order_access.hpp"

#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/sales/order_service.hpp"

namespace usher {

bool OrderSale::is_refundable_by(const Principal& caller) const {
  const auto& resale = order.state->resale;
  return may(caller, resale && resale->by_payout ? Action::refund_resale : Action::refund_sale,
             seller);
}

bool OrderSale::is_endable_by(const Principal& caller) const {
  const auto& resale = order.state->resale;
  return may(caller, Action::end_hold, resale ? resale->seller : seller);
}

Task<OrderSale> read_sale(Market& market, OrderId id, TimeMs deadline) {
  const KeptDeadline kept{deadline, market.now()};
  const auto order = co_await task_of(market.orders, &OrderService::get, id, deadline);
  if (!order) co_return tl::unexpected{order.error()};
  if (const UserId* payee = order->state->payee()) co_return OrderSale{*order, *payee};
  const auto ticket = co_await task_of(market.tickets, &TicketService::get, order->state->ticket.id,
                                       kept.seen_at(market.now()));
  if (!ticket) co_return tl::unexpected{ticket.error()};
  co_return OrderSale{*order, ticket->state->listing.owner};
}

Task<OrderSale> view_sale(Invocation call, OrderId id) {
  auto sale = co_await read_sale(call.market, id, call.deadline());
  if (sale && !may(call.caller, Action::view_order, sale->order.state->buyer) &&
      !may(call.caller, Action::view_sale, sale->seller))
    co_return rejected_as(Rejection::not_owner);
  co_return sale;
}

Task<Seen<Order>> read_own_order(Invocation call, OrderId id) {
  auto order = co_await task_of(call.market.orders, &OrderService::get, id, call.deadline());
  if (order && !may(call.caller, Action::view_order, order->state->buyer))
    co_return rejected_as(Rejection::not_owner);
  co_return order;
}

Task<Seen<Order>> end_hold(Invocation call, OrderId id, std::optional<Version> if_version) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  if (!sale) co_return tl::unexpected{sale.error()};
  if (!sale->is_endable_by(call.caller)) co_return rejected_as(Rejection::not_owner);
  const Order::Command end = Order::EndHold{call.caller.is_operator};
  const AskOptions options{call.deadline(), if_version};
  co_return co_await task_of(call.market.orders, &OrderService::ask, id, end, options);
}

}  // namespace usher
