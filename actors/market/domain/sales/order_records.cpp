// What an order records without moving money: other seats, messages, its contact and its documents.
#include <algorithm>

#include "actors/market/domain/sales/order_change.hpp"

namespace usher {
namespace record_rules {
namespace {

Order::Decision recording(std::vector<Order::Event> events) {
  return Accepted<Order::Event, Order::Effect>{std::move(events), {}};
}

template <class T, std::uint16_t Since>
void append(AddedField<std::vector<T>, Since>& list, const T& more) {
  if (!list) list.emplace();
  list->push_back(more);
}

}  // namespace
}  // namespace record_rules

Order::Decision decide_records(const Order::State& order, const Order::MoveSeats& move) {
  if (!order.show || order.status != Order::Status::complete)
    return reject(Rejection::order_not_paid);
  return record_rules::recording({Order::SeatsMoved{order.buyer, move.moves}});
}

Order::Decision decide_records(const Order::State& order, const Order::SendMessage& send) {
  if (order.messages && std::ranges::count(*order.messages, send.message) > 0)
    return record_rules::recording({});
  return record_rules::recording({Order::MessageSent{order.buyer, send.message}});
}

// A reseller who is paid by payout issues no invoice, and is not told who bought.
Order::Decision decide_records(const Order::State& order, const Order::SetContact& set) {
  if (set.contact == order.contact.value_or(Contact{})) return record_rules::recording({});
  if (set.contact == Contact{}) return record_rules::recording({Order::ContactErased{order.buyer}});
  if (!order.show || (order.resale && order.resale->by_payout) ||
      (!set.contact.email.empty() && !order_of_guest(order.buyer)) ||
      order.contact_changes.value_or(0) >= Order::contact_changes_max)
    return reject(Rejection::contact_not_changeable);
  return record_rules::recording({Order::ContactSet{order.buyer, order.show->seller, set.contact}});
}

Order::Decision decide_records(const Order::State& order, const Order::NoteDocument& note) {
  const std::size_t known = order.documents ? order.documents->size() : 0;
  if (note.document.index != known || order.status != Order::Status::complete)
    return record_rules::recording({});
  return record_rules::recording({Order::DocumentIssued{order.buyer, note.document}});
}

void apply_record(Order::State& order, const Order::SeatsMoved& event) {
  if (!order.show) return;
  for (const SeatMove& move : event.moves) {
    for (OrderedSeat& seat : order.show->seats)
      if (seat.ticket == move.from) seat = move.to;
    if (order.ticket.id == move.from) order.ticket.id = move.to.ticket;
    for (Order::Payment& payment : order.payments)
      if (payment.books && payment.books->handbacks)
        for (Handback& each : *payment.books->handbacks)
          if (each.ticket == move.from) each.ticket = move.to.ticket;
  }
}

void apply_record(Order::State& order, const Order::MessageSent& event) {
  record_rules::append(order.messages, event.message);
}

void apply_record(Order::State& order, const Order::ContactSet& event) {
  order.contact = event.contact;
  order.contact_changes = order.contact_changes.value_or(0) + 1;
}

void apply_record(Order::State& order, const Order::ContactErased&) { order.contact.reset(); }

void apply_record(Order::State& order, const Order::DocumentIssued& event) {
  record_rules::append(order.documents, event.document);
}

}  // namespace usher
