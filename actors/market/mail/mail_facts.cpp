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

// Whether the order has lost all that a confirmation or an offer announces.
Task<bool> has_lapsed(Invocation call, OrderId id) {
  const auto order = co_await task_of(call.market.orders, &OrderService::get, id, call.deadline());
  if (!order && is(order.error(), Rejection::not_found)) co_return false;
  if (!order) co_return tl::unexpected{order.error()};
  const Order::State& state = *order->state;
  co_return state.status == Order::Status::cancelled ||
      state.returns.size() + state.resold.size() >= state.places();
}

}  // namespace

Task<MailFacts> facts_for(Invocation call, MailRequest request, Currency currency) {
  MailFacts facts;
  const auto about = OrderId::parse(request.about);  // all ids have one form
  if (!about) co_return facts;
  auto show = co_await show_of_mail(call, request.kind, *about);
  if (!show && !is(show.error(), Rejection::not_found)) co_return tl::unexpected{show.error()};
  if (show) facts.show = *std::move(show);
  const bool is_offer = request.kind == MailKind::waiting_list_offer;
  if (!carries_tickets(request.kind) && !is_offer) co_return facts;
  if (facts.show && facts.show->is_cancelled) {
    facts.overtaken = Overtaken::by_cancellation;
    co_return facts;
  }
  if (!names_a_ticket(request.kind)) {
    const auto lapsed = co_await has_lapsed(call, *about);
    if (!lapsed) co_return tl::unexpected{lapsed.error()};
    if (*lapsed) facts.overtaken = Overtaken::otherwise;
  }
  if (is_offer) co_return facts;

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
