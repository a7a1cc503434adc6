// A user's tickets as a PDF.

#include "actors/market/mail/printed_tickets.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_service.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/downloads.hpp"
#include "http/routes/reader.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

namespace pdf_routes {
namespace {

Answered<UserId> user_of(const Invocation& call) {
  if (!call.caller.user) return rejected_as(Rejection::not_owner);
  return call.user();
}

// The box office prints what it has sold, because a guest cannot sign in.
Task<UserId> holder_for(Invocation call, OrderId id) {
  const auto order = co_await task_of(call.market.orders, &OrderService::get, id, call.deadline());
  if (!order) co_return tl::unexpected{order.error()};
  if (!order->state->counter()) co_return user_of(call);
  const auto allowed =
      co_await authorise(call, Action::sell_at_counter, order->state->show.value().seller);
  if (!allowed) co_return tl::unexpected{allowed.error()};
  co_return order->state->buyer;
}

Task<UserId> holder_for(Invocation call, TicketId) { co_return user_of(call); }

// GET /api/orders/:id/tickets.pdf, GET /api/tickets/:id/ticket.pdf
//   ->  200 | 401 | 403 | 404 | 409 | 429 | 503
template <class AnId>
asio::awaitable<Response> download(Context& context, const Request& request) {
  auto asking = any_caller(context, request);
  const auto caller = co_await std::move(asking);
  if (!caller) co_return caller.error();
  const auto id = AnId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  if (const auto refusal = refuse_download(context, *caller)) co_return *refusal;
  auto finding = result_of(holder_for(context.call_by(*caller), *id));
  const auto holder = co_await std::move(finding);
  if (!holder) co_return problem(holder.error());
  auto reading = result_of(printable_tickets(context.call_by(*holder), *id,
                                             context.options.currency(), language_of(request)));
  auto tickets = co_await std::move(reading);
  if (!tickets) co_return problem(tickets.error());
  if (tickets->empty())
    co_return error_response(
        409, code::nothing_to_print,
        "There is no valid ticket to print: it is unpaid, refunded, transferred or resold");
  auto printing = pdf_download(context, *caller, *std::move(tickets), "tickets-" + id->hex());
  co_return co_await std::move(printing);
}

}  // namespace
}  // namespace pdf_routes

void add_pdf_routes(Routes& routes) {
  routes.on("GET", "/api/orders/:id/tickets.pdf", pdf_routes::download<OrderId>)
      .on("GET", "/api/tickets/:id/ticket.pdf", pdf_routes::download<TicketId>);
}

}  // namespace usher::http
