// What follows from a ticket's events: rows, orders, reminders and mail.
#include <variant>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/domain/sales/purchase.hpp"
#include "actors/market/outbox/mail_batch.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/outbox.hpp"
#include "actors/runtime/projections/derivation.hpp"

namespace usher {
namespace {

// Of what somebody else has done to a sold ticket. The buyer hears of a refund from the order.
void tell_holder(MailBatch& mail, const TicketId& id, const Ticket::State& before,
                 const std::vector<Ticket::Event>& events, const Ticket::State& after) {
  const Ticket::Hold& sale = *before.sale();
  const std::string& title = after.listing.title;
  const auto* released = std::get_if<Ticket::Released>(&events.back());
  if (released && released->is_move) return;  // the order tells of the new seat
  if (Ticket::voids_transfer(before, after))
    mail.add({MailKind::ticket_voided, *sale.holder, id.hex(), title});
  for (const Ticket::Event& event : events) {
    if (const auto* undone = Ticket::change_in<Ticket::ResaleUndone>(event);
        undone && undone->restriction != Ticket::Restriction::refund)
      mail.add({MailKind::resale_undone, undone->holder, id.hex(), title});
    if (const auto* again = Ticket::change_in<Ticket::Reinstated>(event); again && !after.admission)
      mail.add({MailKind::ticket_reinstated, again->holder, id.hex(), title});
    const auto* closing = Ticket::change_in<Ticket::ResaleClosing>(event);
    if (Ticket::caps_offer(before, event) || (closing && !closing->by_holder))
      mail.add({MailKind::resale_ended, *sale.holder, id.hex(), title});
  }
}

}  // namespace

std::vector<ViewRow> Hosted<Ticket>::rows(const TicketId& id, const Ticket::State& ticket) {
  return rows_of(id, ticket);
}

void Hosted<Ticket>::derive_births(const TicketId& id, Version before, const Ticket::Event& event,
                                   Derived& out) {
  const auto* reserved = std::get_if<Ticket::Reserved>(&event);
  const auto* resale = std::get_if<Ticket::ResaleReserved>(&event);
  if (!reserved && !resale) return;
  const OrderId& born = reserved ? reserved->order : resale->order;
  const Order::Event placed =
      as_written<Order>(reserved ? Order::Event{placed_by(id, *reserved, before)}
                                 : Order::Event{placed_by(id, *resale, before)});
  const Order::State order = Order::evolve(nullptr, placed);
  out.births.push_back({stream_of(born), 0, {encode(placed)}, encode_state(order)});
  derive_state<Order>(born, nullptr, order, out);
}

std::optional<ReminderKey> Hosted<Ticket>::clears_reminder(const Ticket::Event& event) {
  auto told = [](const OrderId& order, TimeMs ended_at) {
    return ReminderKey{ended_at, stream_of(order),
                       static_cast<std::uint8_t>(ReminderName::tell_ticket)};
  };
  if (const auto* released = std::get_if<Ticket::Released>(&event))
    return told(released->order, released->at);
  if (const auto* sold = std::get_if<Ticket::Sold>(&event)) return told(sold->order, sold->at);
  if (const auto* voided = Ticket::change_in<Ticket::Voided>(event))
    return told(voided->order, voided->at);
  if (const auto* again = Ticket::change_in<Ticket::Reinstated>(event))
    return told(again->order, again->sold_at);
  return std::nullopt;
}

void Hosted<Ticket>::take_what_it_carries(Ticket::State& state, const Ticket::Event& event) {
  state.listing = Ticket::listing_in(event);
}

bool Hosted<Ticket>::is_repeatable(const Ticket::Command& command) {
  return std::holds_alternative<Ticket::Release>(command) ||
         std::holds_alternative<Ticket::Sell>(command) ||
         std::holds_alternative<Ticket::Relist>(command) ||
         std::holds_alternative<Ticket::Void>(command) ||
         std::holds_alternative<Ticket::CallOff>(command) ||
         std::holds_alternative<Ticket::TakeDown>(command);
}

void Hosted<Ticket>::perform(const Outbox& outbox, const TicketId& id, const Ticket::Resold& sold) {
  outbox.tell<Order>(
      sold.from, Order::NoteResale{id, sold.to, sold.price, sold.by_payout, sold.at, {}, sold.fee});
}

void Hosted<Ticket>::attach(const AttachContext& context, const TicketId& id,
                            const Ticket::State* before, const std::vector<Ticket::Event>& events,
                            const Ticket::State& after, Derived& out) {
  if (after.is_extra()) return;
  const Ticket::Hold* latest = after.sale() || !before ? after.sale() : before->sale();
  MailBatch mail{context, out, latest ? std::optional{latest->order} : std::nullopt};
  const Ticket::Listing& listing = after.listing;
  for (const Ticket::Event& event : events) {
    const auto* sold = std::get_if<Ticket::Sold>(&event);
    if (sold && !listing.show && (after.resales.empty() || after.resales.back().to != sold->order))
      mail.add(
          {MailKind::sale, listing.owner, sold->order.hex(), listing.title, sold->listing.price});
    const auto* reissued = Ticket::change_in<Ticket::Reissued>(event);
    if (reissued && reissued->from != reissued->to && !reissued->is_move) {
      mail.add({MailKind::transfer_received, reissued->to, id.hex(), listing.title});
      mail.add({MailKind::transfer_sent, reissued->from, id.hex(), listing.title});
    }
    // Buyers hear of a cancellation from their orders.
    const Ticket::Hold* sale = after.sale();
    if (Ticket::change_in<Ticket::CalledOff>(event) && listing.show && sale && sale->transferred &&
        !sale->voided)
      mail.add({MailKind::show_cancelled, *sale->holder, listing.show->hex(), listing.title});
  }
  if (before && before->sale()) tell_holder(mail, id, *before, events, after);
}

void Hosted<Ticket>::explain(Refusal& refusal, const Ticket::State* ticket,
                             const Ticket::Command&) {
  if (is(refusal, Rejection::ticket_in_show) && ticket && ticket->resale) refusal.code = on_resale;
}

std::string Hosted<Ticket>::audit(const TicketId& id, const Ticket::State& before,
                                  const Ticket::Event& event) {
  const std::string_view fault = Ticket::violation(before, event);
  return fault.empty() ? "" : "P9: ticket " + id.hex() + ' ' + std::string{fault};
}

template struct Compiled<Ticket>;

}  // namespace usher
