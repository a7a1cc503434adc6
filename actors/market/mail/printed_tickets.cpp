#include "actors/market/mail/printed_tickets.hpp"

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/domain/price_text.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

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

PrintedTicket page_for(const Pass& pass, const std::optional<ShowSummary>& show,
                       const Currency& currency) {
  const Ticket::State& ticket = pass.ticket;
  PrintedTicket page{ticket.listing.title, pass.code, {}};
  std::string seller = ticket.listing.owner.text;
  if (show) {
    const Occasion& occasion = show->occasion;
    page.title = occasion.title;
    if (!show->organizer.empty()) seller = show->organizer;
    std::string when = readable_time(occasion.starts_at, occasion.time_zone);
    if (occasion.ends_at) when += "\nuntil " + readable_time(*occasion.ends_at, occasion.time_zone);
    page.facts.emplace_back("When", std::move(when));
    if (occasion.doors_at)
      page.facts.emplace_back("Doors", readable_time(*occasion.doors_at, occasion.time_zone));
    page.facts.emplace_back("Venue", occasion.place());
    page.facts.emplace_back("Seat", seat_text(ticket.seat));
    if (ticket.seat.category < show->categories.size())
      page.facts.emplace_back("Category", show->categories[ticket.seat.category]);
  }
  const Money paid = ticket.resale ? ticket.resale->paid : ticket.listing.price;
  page.facts.emplace_back("Price", amount_with_currency(paid, currency));
  page.facts.emplace_back("Seller", std::move(seller));
  page.facts.emplace_back("Reference", pass.reference);
  page.facts.emplace_back("Ticket", pass.id.hex());
  return page;
}

}  // namespace

Task<std::vector<PrintedTicket>> printable_tickets(Invocation call,
                                                   std::variant<OrderId, TicketId> id,
                                                   Currency currency) {
  AdmissionService& admission = call.market.admission;
  std::vector<Pass> passes;
  if (const auto* order = std::get_if<OrderId>(&id)) {
    auto all = co_await task_of(admission, &AdmissionService::passes_of, *order, call.user(),
                                call.deadline());
    if (!all) co_return tl::unexpected{all.error()};
    passes = *std::move(all);
  } else {
    auto one = co_await task_of(admission, &AdmissionService::pass_of, std::get<TicketId>(id),
                                call.user(), call.deadline());
    if (!one) co_return tl::unexpected{one.error()};
    passes.push_back(*std::move(one));
  }
  std::optional<ShowSummary> show;  // an order's tickets are all for one show
  if (!passes.empty() && passes.front().ticket.listing.show) {
    auto summary = co_await show_summary(call, *passes.front().ticket.listing.show);
    if (!summary) co_return tl::unexpected{summary.error()};
    show = *std::move(summary);
  }
  std::vector<PrintedTicket> pages;
  for (const Pass& pass : passes)
    if (!pass.code.empty()) pages.push_back(page_for(pass, show, currency));
  co_return pages;
}

}  // namespace usher
