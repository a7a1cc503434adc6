#include "actors/market/customers/blocking.hpp"

#include <utility>

#include "actors/market/admission/staff_links.hpp"
#include "actors/market/customers/activity.hpp"
#include "actors/market/customers/memberships.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_control.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {
namespace blocking {
namespace {

using activity::Step;

// A rejection means that the thing has ended in some other way since it was listed.
template <class T>
Answered<std::monostate> unless_rejected(const Answered<T>& answer) {
  if (answer || std::holds_alternative<Rejection>(answer.error().why)) return std::monostate{};
  return std::unexpected{answer.error()};
}

Step take_off_sale(Invocation call, TicketId id, Ticket::Command command) {
  const auto ticket = co_await attempt(call.market.tickets.ask(id, command, call.ask_options()));
  if (!ticket || !ticket->state->hold || ticket->state->hold->sold)
    co_return unless_rejected(ticket);
  const auto ended = co_await attempt(end_hold(call, ticket->state->hold->order));
  co_return unless_rejected(ended);
}

Step stop_show(Invocation call, UserId /*seller*/, ShowSummary show) {
  constexpr std::uint64_t holds_per_page = 200;
  if (!show.is_upcoming) co_return {};
  const auto stopped = co_await attempt(stop_sale(call, show.id));
  if (!stopped) co_return unless_rejected(stopped);
  for (Allocator::ReadHolds wanted{std::nullopt, holds_per_page};;) {
    const auto page =
        co_await attempt(call.market.allocation.allocate(show.id, wanted, call.deadline()));
    if (!page || page->state->holds.empty()) co_return unless_rejected(page);
    for (const HeldOrder& order : page->state->holds) {
      const auto ended = co_await attempt(end_hold(call, order.id));
      co_await unless_rejected(ended);
    }
    wanted.after = page->state->holds.back().id;
  }
}

// Sold tickets too, because a refund or a resale could put them on sale again.
Step suspend_listing(Invocation call, UserId /*seller*/, TicketRow ticket) {
  if (ticket.state.withdrawn || ticket.state.admission) co_return {};
  const Ticket::Command suspend = Ticket::Suspend{};
  co_return co_await take_off_sale(call, ticket.id, suspend);
}

Step resume_listing(Invocation call, UserId /*seller*/, TicketRow ticket) {
  if (!ticket.state.is_suspended) co_return {};
  const Ticket::Command resume = Ticket::Suspend{/*is_suspended=*/false};
  co_return co_await activity::change_ticket(call, ticket.id, resume);
}

Step withdraw_resale(Invocation call, UserId holder, TicketRow ticket) {
  if (!activity::is_offered_by(ticket.state, holder)) co_return {};
  const Ticket::Command withdraw = Ticket::WithdrawResale{std::move(holder)};
  co_return co_await take_off_sale(call, ticket.id, withdraw);
}

Step cancel_order(Invocation call, UserId /*buyer*/, OrderRow order) {
  if (order.state.has_ended()) co_return {};
  const auto ended = co_await attempt(end_hold(call, order.id));
  co_return unless_rejected(ended);
}

Step suspend_unsold_listing(Invocation call, UserId seller, TicketRow ticket) {
  if (ticket.state.sale()) co_return {};
  co_return co_await suspend_listing(call, seller, ticket);
}

Step stop_trading(Invocation call, UserId user, activity::Visit<TicketRow> on_listing) {
  co_await activity::each_show(call, user, stop_show);
  co_await activity::each_listing(call, user, on_listing);
  co_await activity::each_held_ticket(call, user, withdraw_resale);
  // The lists come before the orders, so that no new offer is missed.
  co_await activity::leave_waiting_lists(call, user);
  co_await activity::each_order(call, user, cancel_order);
  co_await activity::each_order(call, unpaid_cards_of(user), cancel_order);
  co_return {};
}

}  // namespace
}  // namespace blocking

Task<> stop_activity(Invocation call, UserId user) {
  co_await blocking::stop_trading(call, user, blocking::suspend_listing);
  co_await revoke_staff_links(call, user);
  co_await activity::block_organisations(call, user, stop_activity);
  co_return {};
}

Task<> stop_late_activity(Invocation call, UserId user) {
  co_return co_await blocking::stop_trading(call, user, blocking::suspend_unsold_listing);
}

Task<> resume_listings(Invocation call, UserId user) {
  co_await activity::each_listing(call, user, blocking::resume_listing);
  co_await activity::unblock_organisations(call, user, resume_listings);
  co_return {};
}

}  // namespace usher
