// The rules of a ticket: one overload per command and per event; a missing one does not compile.
#include "actors/market/domain/tickets/ticket.hpp"

#include <utility>

#include "actors/market/domain/permission.hpp"
#include "actors/market/domain/tickets/ticket_entry.hpp"

namespace usher {
namespace {

Ticket::Decision accept(std::vector<Ticket::Event> events) {
  return Accepted<Ticket::Event, Ticket::Effect>{std::move(events), {}};
}

bool is_held_by(const Ticket::State& ticket, const OrderId& order) {
  return ticket.hold && ticket.hold->order == order;
}

Ticket::Decision handle(const Ticket::State* ticket, const Ticket::Create& create, TimeMs now) {
  if (!ticket) return accept({Ticket::Created{create.listing, now}});
  // A retry is not an error: the seller may have missed our first answer.
  if (ticket->listing == create.listing) return accept({});
  return reject(Rejection::already_exists);
}

Ticket::Decision handle(const Ticket::State* ticket, const Ticket::Edit& edit, TimeMs) {
  if (!ticket) return reject(Rejection::not_found);
  // T2, before the ownership: contract
  if (ticket->hold || ticket->resale) return reject(Rejection::ticket_locked);
  if (!may(edit.editor, Action::manage_listing, ticket->listing.owner))
    return reject(Rejection::not_owner);
  if (ticket->withdrawn) return reject(Rejection::ticket_withdrawn);
  if (ticket->listing.show) return reject(Rejection::ticket_in_show);
  return accept({Ticket::Edited{{ticket->listing.owner, edit.title, edit.price}}});
}

Ticket::Decision handle(const Ticket::State* ticket, const Ticket::Reserve& reserve, TimeMs now) {
  if (!ticket) return reject(Rejection::not_found);
  if (is_held_by(*ticket, reserve.order)) return accept({});    // a retry
  if (ticket->hold) return reject(Rejection::ticket_reserved);  // T1
  if (ticket->withdrawn) return reject(Rejection::ticket_withdrawn);
  if (ticket->listing.show) return reject(Rejection::ticket_in_show);
  if (ticket->is_suspended) return reject(Rejection::ticket_withdrawn);
  const TimeMs deadline = now + reserve.hold_ms;
  if (ticket->resale)
    return ticket_rules::decide(
        *ticket,
        Ticket::ReserveResale{reserve.order, reserve.buyer, deadline, {}, {}, reserve.pool}, now);
  return accept({Ticket::Reserved{ticket->listing, reserve.order, reserve.buyer, now, deadline,
                                  reserve.pool}});
}

// Orders repeat Release and Sell until they hear an answer, and repeats may come very late: a
// Release of an order that holds nothing (any more) must not free what another one holds by now.
Ticket::Decision handle(const Ticket::State* ticket, const Ticket::Release& release, TimeMs) {
  if (!ticket) return reject(Rejection::not_found);
  if (!is_held_by(*ticket, release.order) || ticket->hold->sold) return accept({});  // T2, T3
  if (ticket->resale) return ticket_rules::release_resale(*ticket, release);
  return accept({Ticket::Released{ticket->listing, release.order, release.ended_at}});
}

Ticket::Decision handle(const Ticket::State* ticket, const Ticket::Sell& sell, TimeMs) {
  if (!ticket) return reject(Rejection::not_found);
  if (ticket->resale && ticket->resale->sale.order == sell.order) return accept({});
  for (const Ticket::Resold& resold : ticket->resales)
    if (resold.from == sell.order) return accept({});
  // A paid order that does not hold its ticket is a broken promise: never answered with "done".
  if (!is_held_by(*ticket, sell.order)) return reject(Rejection::ticket_reserved);
  if (ticket->hold->sold) return accept({});
  if (ticket->resale) return ticket_rules::Steps{*ticket}.sell(sell.order, sell.ended_at).finish();
  return accept({Ticket::Sold{ticket->listing, sell.order, sell.ended_at}});
}

Ticket::Decision handle(const Ticket::State* ticket, const Ticket::HoldSeat& hold, TimeMs now) {
  if (ticket && is_held_by(*ticket, hold.order)) return accept({});
  if (ticket && (!ticket->is_unsold() || ticket->listing.show != hold.listing.show))
    return reject(Rejection::ticket_reserved);  // T1
  return accept({Ticket::SeatHeld{hold.listing, hold.seat, hold.order, hold.buyer, now,
                                  hold.deadline, hold.counted_as}});
}

template <class Command>
Ticket::Decision handle(const Ticket::State* ticket, const Command& command, TimeMs now) {
  if (!ticket) return reject(Rejection::not_found);
  return ticket_rules::decide(*ticket, command, now);
}

void apply(Ticket::State& ticket, const Ticket::Created& e) {
  ticket.listing = e.listing;
  ticket.created_at = e.at;
}

void apply(Ticket::State& ticket, const Ticket::Edited& e) { ticket.listing = e.listing; }

void apply(Ticket::State& ticket, const Ticket::Reserved& e) {
  ticket.hold = Ticket::Hold{e.order, e.deadline, false};
}

void apply(Ticket::State& ticket, const Ticket::Released& e) {
  if (e.was_void) {
    if (!ticket.void_sales) ticket.void_sales.emplace();
    ticket.void_sales->push_back(e.order);
  }
  ticket.hold.reset();
  ticket.listing.price = e.listing.price;
  if (ticket.resale) return;
  ticket.face_value.reset();
  ticket.gift.reset();
  ticket.restriction.reset();
}

void apply(Ticket::State& ticket, const Ticket::Sold& e) {
  // A page of history may start here, without the reservation, when a relisting follows.
  if (!is_held_by(ticket, e.order)) ticket.hold = Ticket::Hold{e.order, e.at};
  ticket.hold->sold = true;
  if (ticket.resale) ticket_rules::complete_resale(ticket, e);  // T4
}

void apply(Ticket::State& ticket, const Ticket::SeatHeld& e) {
  if (ticket.created_at == 0) ticket.created_at = e.at;
  ticket.listing = e.listing;
  ticket.seat = e.seat;
  ticket.buyer = e.counted_as.value_or(e.buyer);
  ticket.hold = Ticket::Hold{e.order, e.deadline, false, e.buyer};
}

void apply(Ticket::State& ticket, const Ticket::ResaleReserved& e) {
  ticket.hold = Ticket::Hold{e.order, e.deadline, false, e.buyer};
}

void apply(Ticket::State& ticket, const Ticket::Amended& e) {
  ticket_rules::apply_change(ticket, e.change);
  ticket.listing = e.listing;
  // The rest matters only to a page of history that starts after the sale.
  if (!e.order) return ticket.hold.reset();
  if (!is_held_by(ticket, *e.order)) ticket.hold = Ticket::Hold{*e.order, 0};
}

}  // namespace

Ticket::Decision Ticket::decide(const State* state, const Command& command, TimeMs now) {
  Decision decided = std::visit([&](const auto& c) { return handle(state, c, now); }, command);
  // Readers of the feed take a release for "on sale again", so the suspension is repeated.
  if (state && state->is_suspended && !state->listing.show && decided && !decided->events.empty())
    if (const auto* released = std::get_if<Released>(&decided->events.back()))
      decided->events.emplace_back(Amended{released->listing, std::nullopt, Suspended{true}});
  return decided;
}

Ticket::State Ticket::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  std::visit([&](const auto& e) { apply(next, e); }, event);
  return next;
}

std::vector<Reminder> Ticket::reminders(const State& state) {
  std::vector<Reminder> wanted;
  wanted.reserve(state.resales.size());
  for (const Resold& resold : state.resales)
    wanted.push_back({ReminderName::pay_reseller, resold.at});
  if (state.resale && state.resale->until != 0 && !state.hold)
    wanted.push_back({ReminderName::recheck, state.resale->until});
  return wanted;
}

const Ticket::Listing& Ticket::listing_in(const Event& event) {
  return *std::visit([](const auto& e) { return &e.listing; }, event);
}

Ticket::Listing& Ticket::listing_in(Event& event) {
  return *std::visit([](auto& e) { return &e.listing; }, event);
}

}  // namespace usher
