// What an order records without moving money: other seats, messages, its buyer and its documents.
#include <algorithm>

#include "actors/market/domain/permission.hpp"
#include "actors/market/domain/sales/billing.hpp"
#include "actors/market/domain/sales/order_change.hpp"

namespace usher {
namespace record_rules {
namespace {

Order::Decision recording(std::vector<Order::Event> events) {
  return Accepted<Order::Event, Order::Effect>{std::move(events), {}};
}

// By the clock, so that no link comes back after a restore.
OnlineGuest with_new_link(OnlineGuest guest, TimeMs now) {
  guest.link_at = std::max(now, guest.link_at + 1);
  return guest;
}

template <class T, std::uint16_t Since>
void append(AddedField<std::vector<T>, Since>& list, const T& more) {
  if (!list) list.emplace();
  list->push_back(more);
}

}  // namespace
}  // namespace record_rules

Order::Decision decide_records(const Order::State& order, const Order::MoveSeats& move, TimeMs) {
  if (!order.show || order.status != Order::Status::complete)
    return reject(Rejection::order_not_paid);
  return record_rules::recording({Order::SeatsMoved{order.buyer, move.moves}});
}

Order::Decision decide_records(const Order::State& order, const Order::SendMessage& send, TimeMs) {
  if (order.messages && std::ranges::contains(*order.messages, send.message))
    return record_rules::recording({});
  return record_rules::recording({Order::MessageSent{order.buyer, send.message}});
}

// A reseller who is paid by payout issues no invoice, and is not told who bought.
Order::Decision decide_records(const Order::State& order, const Order::SetContact& set,
                               TimeMs now) {
  if (set.contact == Contact{} && (order.contact || order.answers))
    return record_rules::recording({Order::ContactErased{order.buyer}});
  if (set.contact == order.contact.value_or(Contact{})) return record_rules::recording({});
  if ((!order.show && !order.gift_card) || (order.resale && order.resale->by_payout) ||
      (!set.contact.email.empty() && !order_of_guest(order.buyer)) ||
      order.contact_changes.value_or(0) >= Order::contact_changes_max)
    return reject(Rejection::contact_not_changeable);
  std::vector<Order::Event> events{Order::ContactSet{order.buyer, *order.payee(), set.contact}};
  if (order.guest && !set.contact.email.empty() &&
      set.contact.email != order.contact.value_or(Contact{}).email) {
    events.emplace_back(
        Order::GuestSet{order.buyer, record_rules::with_new_link(*order.guest, now)});
  }
  if (const Document* invoice = latest_invoice(order); invoice && set.may_reissue &&
                                                       !order.needs_new_invoice &&
                                                       is_misaddressed(*invoice, set.contact))
    events.emplace_back(Order::NewInvoiceRequested{order.buyer});
  return record_rules::recording(std::move(events));
}

Order::Decision decide_records(const Order::State& order, const Order::SetAnswers& set, TimeMs) {
  if (set.answers.given == order.answers.value_or(Answers{}).given)
    return record_rules::recording({});
  if (order.answer_changes.value_or(0) >= Order::answer_changes_max)
    return reject(Rejection::contact_not_changeable);
  return record_rules::recording({Order::AnswersSet{order.buyer, set.answers}});
}

Order::Decision erase_old_answers(const Order::State& order, TimeMs now) {
  const auto due = order.answers ? order.answers->erase_at() : std::nullopt;
  if (!due || now < *due) return record_rules::recording({});
  std::vector<Order::Event> events{Order::ContactErased{order.buyer}};
  if (order.contact)
    events.emplace_back(Order::ContactSet{order.buyer, order.show.value().seller, *order.contact});
  return record_rules::recording(std::move(events));
}

Order::Decision decide_records(const Order::State& order, const Order::SetGuest& set, TimeMs) {
  return record_rules::recording({Order::GuestSet{order.buyer, set.guest}});
}

// An account has its own address. An order that leaves it again gets a new link.
Order::Decision decide_records(const Order::State& order, const Order::Assign& assign, TimeMs now) {
  if (!order.guest || order.status != Order::Status::complete)
    return reject(Rejection::order_not_paid);
  if (assign.buyer == order.buyer) return record_rules::recording({});
  std::vector<Order::Event> events{Order::Assigned{assign.buyer}};
  if (order_of_guest(assign.buyer)) {
    events.emplace_back(
        Order::GuestSet{assign.buyer, record_rules::with_new_link(*order.guest, now)});
  } else if (auto contact = order.contact) {
    contact->email.clear();
    events.emplace_back(Order::ContactSet{assign.buyer, *order.payee(), *contact});
  }
  return record_rules::recording(std::move(events));
}

Order::Decision decide_records(const Order::State& order, const Order::AcceptTerms& accept,
                               TimeMs now) {
  if (!may(accept.by, Action::pay_order, order.buyer)) return reject(Rejection::not_owner);
  const auto& earlier = order.accepted_terms;
  if (order.status != Order::Status::created || (earlier && earlier->file == accept.terms))
    return record_rules::recording({});
  return record_rules::recording({Order::TermsAccepted{order.buyer, {accept.terms, now}}});
}

Order::Decision decide_records(const Order::State& order, const Order::NoteDocument& note, TimeMs) {
  const std::size_t known = order.documents ? order.documents->size() : 0;
  const bool is_paid = order.status == Order::Status::complete;
  if (note.document.index != known || !(is_paid || note.document.due))
    return record_rules::recording({});
  Order::DocumentIssued issued{order.buyer, note.document};
  if (!is_paid) issued.is_unpaid = true;
  std::vector<Order::Event> events{std::move(issued)};
  // The address may have changed since the invoice was drafted.
  if (note.may_reissue && note.document.is_invoice() && order.contact &&
      is_misaddressed(note.document, *order.contact))
    events.emplace_back(Order::NewInvoiceRequested{order.buyer});
  return record_rules::recording(std::move(events));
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

void apply_record(Order::State& order, const Order::ContactErased&) {
  order.contact.reset();
  order.answers.reset();
}

void apply_record(Order::State& order, const Order::AnswersSet& event) {
  order.answers = event.answers;
  order.answer_changes = order.answer_changes.value_or(0) + 1;
}

void apply_record(Order::State& order, const Order::NewInvoiceRequested&) {
  order.needs_new_invoice = true;
}

void apply_record(Order::State& order, const Order::DocumentIssued& event) {
  record_rules::append(order.documents, event.document);
  if (event.document.is_replacement) order.needs_new_invoice.reset();
}

void apply_record(Order::State& order, const Order::GuestSet& event) { order.guest = event.guest; }

// What the former buyer was told is not sent again.
void apply_record(Order::State& order, const Order::Assigned& event) {
  if (order.told) std::ranges::replace(order.told->holders, order.buyer, event.buyer);
  if (order.messages)
    for (SentMessage& each : *order.messages)
      if (each.holder == order.buyer) each.holder = event.buyer;
  order.buyer = event.buyer;
}

void apply_record(Order::State& order, const Order::TermsAccepted& event) {
  order.accepted_terms = event.terms;
}

}  // namespace usher
