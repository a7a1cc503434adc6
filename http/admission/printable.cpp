// A user's tickets as a PDF.

#include "actors/market/mail/basket_mail.hpp"
#include "actors/market/mail/printed_tickets.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "http/core/downloads.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/reader.hpp"
#include "http/core/sessions.hpp"

namespace usher::http {

namespace pdf_routes {
namespace {

Answered<UserId> user_of(const Invocation& call) {
  if (!call.caller.user) return rejected_as(Rejection::not_owner);
  return call.user();
}

using Pages = std::vector<PrintedTicket>;

// The box office prints what it has sold, because a guest cannot sign in.
Task<Pages> own_pages(Invocation call, OrderId id, Seen<Order> order, Currency currency,
                      Language language) {
  const bool was_sold_by_staff = order.state->counter() || order.state->is_from_box_office();
  if (was_sold_by_staff && call.caller.user != order.state->buyer) {
    co_await authorise(call, Action::sell_at_counter, *order.state->payee());
    call.caller = order.state->buyer;
  } else {
    call.caller = co_await user_of(call);
  }
  co_return co_await printable_tickets(call, id, currency, language);
}

Task<Pages> pages_for(Invocation call, TicketId id, Currency currency, Language language) {
  call.caller = co_await user_of(call);
  co_return co_await printable_tickets(call, id, currency, language);
}

// A basket has those of its orders that the caller may print.
Task<Pages> pages_for(Invocation call, OrderId id, Currency currency, Language language) {
  const auto order = co_await call.market.orders.get(id, call.deadline());
  if (!order.state->basket) co_return co_await own_pages(call, id, order, currency, language);
  co_await view_sale(call, id);
  Pages all;
  for (const BasketPart& part : order.state->basket->parts) {
    if (part.kind != BasketPart::Kind::order) continue;
    const auto paid = co_await call.market.orders.get(part.order, call.deadline());
    const auto pages = co_await attempt(own_pages(call, part.order, paid, currency, language));
    if (!pages && !is(pages.error(), Rejection::not_owner))
      co_return std::unexpected{pages.error()};
    if (pages) all.insert(all.end(), pages->begin(), pages->end());
    if (all.size() > mailed_basket_tickets_max)
      co_return rejected_as(
          Rejection::basket_refused,
          phrase("This basket has too many tickets for one file. Print its orders one by one"));
  }
  std::ranges::stable_sort(all, {}, &PrintedTicket::day);
  co_return all;
}

// GET /api/orders/:id/tickets.pdf, GET /api/tickets/:id/ticket.pdf
//   ->  200 | 401 | 403 | 404 | 409 | 429 | 503
template <class AnId>
Reply download(Context& context, const Request& request, const Principal& caller, const AnId& id) {
  co_await refuse_download(context, caller);
  auto tickets = co_await pages_for(context.call_by(caller), id, context.options.currency(),
                                    language_of(request));
  if (tickets.empty())
    co_return error_response(
        409, code::nothing_to_print,
        phrase("There is no valid ticket to print: it is unpaid, refunded, transferred or resold"));
  const std::string name = "tickets-" + id.hex();
  const PrintedTicket& first = tickets.front();
  std::string title = "tickets-" + file_title_of(first.title);
  if (!first.day.empty()) title += '-' + first.day;
  if (tickets.size() == 1 && !first.seat.empty()) title += '-' + file_title_of(first.seat);
  co_return co_await pdf_download(context, caller, std::move(tickets), name, title);
}

}  // namespace
}  // namespace pdf_routes

void add_pdf_routes(Routes& routes) {
  routes
      .on("GET", "/api/orders/:id/tickets.pdf",
          {pdf_routes::download<OrderId>, any_caller, path_id<OrderId>})
      .on("GET", "/api/tickets/:id/ticket.pdf",
          {pdf_routes::download<TicketId>, any_caller, path_id<TicketId>});
}

}  // namespace usher::http
