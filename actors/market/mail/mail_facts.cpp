#include "actors/market/mail/mail_facts.hpp"

#include <utility>

#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/sales/order_service.hpp"

namespace usher {

namespace {

bool names_a_ticket(MailKind kind) {
  return kind == MailKind::transfer_received || kind == MailKind::transfer_sent ||
         kind == MailKind::ticket_voided || kind == MailKind::resale_ended;
}

bool carries_tickets(MailKind kind) {
  return kind == MailKind::confirmation || kind == MailKind::transfer_received ||
         kind == MailKind::show_changed;
}

// Rejected as not_found if the mail is not about a show.
Task<ShowSummary> show_of_mail(Invocation call, MailKind kind, OrderId about) {
  ShowId id{about.bytes()};
  if (names_a_ticket(kind)) {
    id = show_of(TicketId{about.bytes()});
  } else if (kind != MailKind::show_cancelled) {
    const auto order =
        co_await task_of(call.market.orders, &OrderService::get, about, call.deadline());
    if (!order) co_return tl::unexpected{order.error()};
    if (!order->state->show) co_return rejected_as(Rejection::not_found);
    id = order->state->show->id;
  }
  co_return co_await show_summary(call, id);
}

}  // namespace

Task<MailFacts> facts_for(Invocation call, MailRequest request, Currency currency) {
  MailFacts facts;
  const auto about = OrderId::parse(request.about);  // all ids have one form
  if (!about) co_return facts;
  auto show = co_await show_of_mail(call, request.kind, *about);
  if (!show && !is(show.error(), Rejection::not_found)) co_return tl::unexpected{show.error()};
  if (show) facts.show = *std::move(show);
  if (!carries_tickets(request.kind)) co_return facts;

  std::variant<OrderId, TicketId> id = *about;
  if (names_a_ticket(request.kind)) id = TicketId{about->bytes()};
  const Invocation as_recipient{call.market, request.to, call.step_ms};
  auto tickets = co_await printable_tickets(as_recipient, id, currency);
  // A rejection means that the ticket changed hands while the mail waited.
  if (!tickets && std::holds_alternative<Failure>(tickets.error().why))
    co_return tl::unexpected{tickets.error()};
  if (tickets) facts.tickets = *std::move(tickets);
  co_return facts;
}

}  // namespace usher
