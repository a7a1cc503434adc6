#include "http/routes/admission/printable.hpp"

#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/show_service.hpp"
#include "http/front/errors.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/price_text.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace pdf_routes {
namespace {

std::string seat_text(const Ticket::Seat& seat) {
  std::string text = seat.section;
  const auto add = [&text](const char* label, const std::string& value) {
    if (!value.empty()) text.append(text.empty() ? "" : ", ").append(label).append(value);
  };
  add("Row ", seat.row);
  add("Seat ", seat.number);
  return text.empty() ? "General admission" : text;
}

PrintedTicket page_for(const Pass& pass, const Show::State* show, const Currency& currency) {
  const Ticket::State& ticket = pass.ticket;
  PrintedTicket page{ticket.listing.title, pass.code, {}};
  std::string seller = ticket.listing.owner.text;
  if (show) {
    const Show::Details& details = show->details;
    page.title = details.title;
    if (!details.organizer.empty()) seller = details.organizer;
    page.facts.emplace_back("When", readable_time(details.starts_at, details.time_zone));
    page.facts.emplace_back("Venue", details.venue);
    page.facts.emplace_back("Seat", seat_text(ticket.seat));
    if (ticket.seat.category < show->categories.size())
      page.facts.emplace_back("Category", show->categories[ticket.seat.category].name);
  }
  const Money paid = ticket.resale ? ticket.resale->paid : ticket.listing.price;
  page.facts.emplace_back("Price", amount_with_currency(paid, currency));
  page.facts.emplace_back("Seller", std::move(seller));
  page.facts.emplace_back("Ticket", pass.id.hex());
  return page;
}

// GET /api/orders/:id/tickets.pdf, GET /api/tickets/:id/ticket.pdf  ->  200 | 401 | 404 | 409 | 429
template <class AnId>
asio::awaitable<Response> download(Context& context, const Request& request) {
  auto asking = signed_in(context, request);
  const auto session = co_await std::move(asking);
  if (!session) co_return session.error();
  const auto id = AnId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  CustomerParts& parts = *context.services.customers;
  if (const auto wait_s = parts.downloads.refuse(session->user.text, context.steady_now()))
    co_return too_many_requests(*wait_s);
  auto reading = printable_tickets(context, *id, session->user);
  auto tickets = co_await std::move(reading);
  if (!tickets) co_return problem(tickets.error());
  if (tickets->empty())
    co_return error_response(
        409, code::nothing_to_print,
        "There is no valid ticket to print: it is unpaid, refunded, transferred or resold");

  std::function<void(Callback<std::string>)> start =
      std::bind_front(parts.print, *std::move(tickets));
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

std::string amount_with_currency(Money amount, const Currency& currency) {
  std::string text = price_text(amount, currency);
  if (currency.decimals > 0 && text.find('.') == std::string::npos)
    text.append(".").append(static_cast<std::size_t>(currency.decimals), '0');
  text += ' ';
  for (const char letter : currency.code) text += static_cast<char>(letter - 'a' + 'A');
  return text;
}

asio::awaitable<Answered<std::vector<PrintedTicket>>> printable_tickets(
    Context& context, std::variant<OrderId, TicketId> id, UserId user) {
  AdmissionService& admission = *context.market.admission();
  std::vector<Pass> passes;
  if (const auto* order = std::get_if<OrderId>(&id)) {
    auto reading = call_service<std::vector<Pass>>(admission, &AdmissionService::passes_of, *order,
                                                   user, context.deadline());
    auto all = co_await std::move(reading);
    if (!all) co_return tl::unexpected{all.error()};
    passes = *std::move(all);
  } else {
    auto reading = call_service<Pass>(admission, &AdmissionService::pass_of, std::get<TicketId>(id),
                                      user, context.deadline());
    auto one = co_await std::move(reading);
    if (!one) co_return tl::unexpected{one.error()};
    passes.push_back(*std::move(one));
  }
  std::shared_ptr<const Show::State> show;  // an order's tickets are all for one show
  if (!passes.empty() && passes.front().ticket.listing.show) {
    auto reading =
        get<Show>(*context.market.shows(), *passes.front().ticket.listing.show, context.deadline());
    const auto seen = co_await std::move(reading);
    if (!seen) co_return tl::unexpected{seen.error()};
    show = seen->state;
  }
  std::vector<PrintedTicket> pages;
  for (const Pass& pass : passes)
    if (!pass.code.empty())
      pages.push_back(pdf_routes::page_for(pass, show.get(), context.options.currency()));
  co_return pages;
}

void add_pdf_routes(Routes& routes) {
  routes.on("GET", "/api/orders/:id/tickets.pdf", with_customers(pdf_routes::download<OrderId>))
      .on("GET", "/api/tickets/:id/ticket.pdf", with_customers(pdf_routes::download<TicketId>));
}

}  // namespace usher::http
