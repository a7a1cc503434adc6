// A user's tickets as a PDF.

#include "actors/market/mail/printed_tickets.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

namespace pdf_routes {
namespace {

// GET /api/orders/:id/tickets.pdf, GET /api/tickets/:id/ticket.pdf  ->  200 | 401 | 404 | 409 | 429
template <class AnId>
asio::awaitable<Response> download(Context& context, const Request& request) {
  auto asking = signed_in(context, request);
  const auto session = co_await std::move(asking);
  if (!session) co_return session.error();
  const auto id = AnId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  if (!context.services.print) co_return problem(failed_with(Failure::unavailable).value());
  if (const auto wait_s = context.downloads.refuse(session->user.text, context.steady_now()))
    co_return too_many_requests(*wait_s);
  auto reading =
      result_of(printable_tickets(context.call_by(session->user), *id, context.options.currency()));
  auto tickets = co_await std::move(reading);
  if (!tickets) co_return problem(tickets.error());
  if (tickets->empty())
    co_return error_response(
        409, code::nothing_to_print,
        "There is no valid ticket to print: it is unpaid, refunded, transferred or resold");

  std::function<void(Callback<std::string>)> start =
      std::bind_front(context.services.print, session->user, *std::move(tickets));
  auto printing = answer_of<std::string>(std::move(start));
  auto pdf = co_await std::move(printing);
  if (!pdf) co_return problem(pdf.error());
  Response response;
  response.body = *std::move(pdf);
  response.header("Content-Type", "application/pdf").header("Cache-Control", "private, no-store");
  response.header("Content-Disposition", "attachment; filename=\"tickets-" + id->hex() + ".pdf\"");
  co_return response;
}

}  // namespace
}  // namespace pdf_routes

void add_pdf_routes(Routes& routes) {
  routes.on("GET", "/api/orders/:id/tickets.pdf", pdf_routes::download<OrderId>)
      .on("GET", "/api/tickets/:id/ticket.pdf", pdf_routes::download<TicketId>);
}

}  // namespace usher::http
