#include "http/routes/sales/payment_access.hpp"

#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

asio::awaitable<Answered<Seen<Order>>> sync_payment(Context& context, PaymentLocation payment,
                                                    SyncTopic topic) {
  return ask_payments<Seen<Order>>(context, &PaymentService::sync, payment, topic,
                                   gateway_deadline(context));
}

asio::awaitable<tl::expected<SaleAccess, Response>> access_sale(Context& context,
                                                                const Request& request) {
  SaleAccess sale;
  if (!is_operator(context.options.auth, request)) {
    auto asking_who = signed_in(context, request);
    const auto session = co_await std::move(asking_who);
    if (!session) co_return tl::unexpected{session.error()};
    sale.user = session->user;
  }
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return tl::unexpected{not_found()};
  auto reading_order = get<Order>(context.market, *id, context.deadline());
  const auto order = co_await std::move(reading_order);
  if (!order) co_return tl::unexpected{problem(order.error())};
  UserId seller;
  if (const UserId* payee = order->state->payee()) {
    seller = *payee;
  } else {
    auto reading_ticket = get<Ticket>(context.market, order->state->ticket.id, context.deadline());
    const auto ticket = co_await std::move(reading_ticket);
    if (!ticket) co_return tl::unexpected{problem(ticket.error())};
    seller = ticket->state->listing.owner;
  }

  sale.id = *id;
  sale.order = *order;
  sale.viewer.is_operator = !sale.user;
  sale.viewer.is_buyer = sale.user == order->state->buyer;
  sale.viewer.is_seller = !sale.user || sale.user == seller;
  if (!sale.viewer.is_buyer && !sale.viewer.is_seller) co_return tl::unexpected{not_authorized()};
  co_return sale;
}

}  // namespace usher::http
