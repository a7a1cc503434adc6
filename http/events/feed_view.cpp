#include "http/events/feed_view.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "actors/market/tickets/hidden_listings.hpp"
#include "http/admission/admission_view.hpp"
#include "http/core/json_views.hpp"
#include "http/front/json.hpp"
#include "http/front/public_event.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {
namespace {

using Events = std::vector<PublicEvent>;

// Of an order two events are told that have a version: that it was created, and that it was
// cancelled. A listener that takes n only after n-1, as the course's do, would wait for ever for
// the attempts to pay between them, which it is not told. So these two count what is told: 0 and 1.
// The order's own version, which counts all its events, is in its answers and their ETag.
constexpr std::uint64_t told_version_of_the_end = 1;

// What is told of one entry. One overload per event of the domain.
struct Teller {
  const FeedEntry& entry;
  const EventStyle& style;
  Events& events;

  void money(JsonWriter& json, std::string_view name, Money amount) const {
    write_money(json, name, amount, style.currency);
  }
  void tell(std::string_view subject, std::string data, const UserId* audience) const {
    PublicEvent event;
    event.subject = subject;
    event.data = std::move(data);
    if (audience) event.audience = audience->text;
    event.mark = entry.mark;
    events.push_back(std::move(event));
  }
  template <class Key>
  void id_and_version(JsonWriter& json, const Key& id) const {
    json.field("id", id.hex()).field("version", outside(entry.version));
  }
};

struct TellTicket : Teller {
  const TicketId& id;

  void listing(std::string_view subject, const Ticket::Listing& shown,
               const OrderId* order = nullptr, std::string_view status = {}) const {
    if (shown.show && is_extra(id)) return;
    auto data = json_of([&](JsonWriter& json) {
      json.begin_object();
      id_and_version(json, id);
      json.field("title", shown.title);
      money(json, "price", shown.price);
      json.field("userId", shown.owner.text);
      if (order) json.field("orderId", order->hex());
      if (shown.show) json.field("showId", shown.show->hex());
      if (is_listing_hidden(id, shown.show)) status = "taken_down";
      if (!status.empty()) json.field("status", status);
      json.end_object();
    });
    // Browsers follow a show through its availability stream. No session has an empty user id.
    const UserId services_only;
    tell(subject, std::move(data), shown.show ? &services_only : nullptr);
  }
  void operator()(const Ticket::Created& e) const { listing("ticket:created", e.listing); }
  void operator()(const Ticket::Edited& e) const { listing("ticket:updated", e.listing); }
  void operator()(const Ticket::Reserved& e) const {
    listing("ticket:updated", e.listing, &e.order);
  }
  void operator()(const Ticket::Released& e) const { listing("ticket:updated", e.listing); }
  void operator()(const Ticket::Sold& e) const { listing("ticket:updated", e.listing, &e.order); }
  void operator()(const Ticket::SeatHeld& e) const {
    listing(entry.version == 1 ? "ticket:created" : "ticket:updated", e.listing, &e.order);
  }
  void operator()(const Ticket::ResaleReserved& e) const {
    listing("ticket:updated", e.listing, &e.order);
  }
  // Private changes are published too, without their cause, so that versions have no gaps.
  void operator()(const Ticket::Amended& e) const {
    listing("ticket:updated", e.listing, e.order ? &*e.order : nullptr, public_status(e.change));
  }
};

struct TellOrder : Teller {
  const OrderId& id;

  void write_lines(JsonWriter& json, const Order::Placed& placed) const {
    Money total;
    const auto write_line = [&](const TicketId& ticket, Money price) {
      money(json.begin_object().field("ticketId", ticket.hex()), "price", price);
      json.end_object();
      total.minor += price.minor;
    };
    json.key("lines").begin_array();
    if (placed.show)
      for (const OrderedSeat& seat : placed.show->tickets()) write_line(seat.ticket, seat.price);
    else
      write_line(placed.ticket.id, placed.ticket.price);
    if (placed.show && !placed.show->extras().empty()) {
      json.end_array().key("extras").begin_array();
      for (const OrderedSeat& line : placed.show->extras()) {
        money(json.begin_object().field("id", line.ticket.hex()).field("name", line.category),
              "price", line.price);
        json.end_object();
        total.minor += line.price.minor;
      }
    }
    money(json.end_array(), "total", total);
    if (placed.show) json.field("showId", placed.show->id.hex());
  }
  void operator()(const Order::Placed& e) const {
    if (!is_published(e)) return;
    auto data = json_of([&](JsonWriter& json) {
      json.begin_object();
      id_and_version(json, id);
      json.field("status", name_of(Order::Status::created));
      json.field("userId", e.buyer.text);
      json.field("expiresAt", iso_time(e.deadline));
      json.key("ticket").begin_object().field("id", e.ticket.id.hex());
      money(json, "price", e.ticket.price);
      json.end_object();
      if (e.show || !style.has_course_shape) write_lines(json, e);
      json.end_object();
    });
    tell("order:created", std::move(data), &e.buyer);
  }
  void operator()(const Order::Paid& e) const {
    if (!is_published(e)) return;
    auto data = json_of([&](JsonWriter& json) {
      json.begin_object().field("id", e.payment.hex()).field("orderId", id.hex());
      json.field("stripeId", e.charge);
      if (!style.has_course_shape && e.entry && e.entry->mode != PaymentMode::live)
        json.field("test", true);
      json.end_object();
    });
    tell("payment:created", std::move(data), &e.buyer);
  }
  // An expiry is two events outside: the deadline came, and so the order was cancelled.
  void operator()(const Order::Cancelled& e) const {
    if (!is_published(id, e)) return;
    if (e.reason == Order::Reason::expired)
      tell("expiration:complete", json_of([&](JsonWriter& json) {
             json.begin_object().field("orderId", id.hex()).end_object();
           }),
           &e.buyer);
    auto data = json_of([&](JsonWriter& json) {
      json.begin_object();
      json.field("id", id.hex()).field("version", told_version_of_the_end);
      json.key("ticket").begin_object().field("id", e.ticket.hex()).end_object();
      json.end_object();
    });
    tell("order:cancelled", std::move(data), &e.buyer);
  }
  void operator()(const Order::RefundChanged& e) const {
    if (!is_published(e)) return;
    auto data = json_of([&](JsonWriter& json) {
      const auto& source = e.entry.value().source;
      write_refund_facts(json.begin_object(), e.refund, source && source->is_for_show,
                         style.currency);
      json.field("orderId", id.hex()).field("paymentId", e.payment.hex());
      json.field("test", e.entry.value().mode != PaymentMode::live).end_object();
    });
    tell("refund:updated", std::move(data), &e.buyer);
  }
  void operator()(const Order::DisputeChanged& e) const {
    if (!is_published(e)) return;
    auto data = json_of([&](JsonWriter& json) {
      write_dispute_facts(json.begin_object(), e.dispute, style.currency);
      json.field("orderId", id.hex()).field("paymentId", e.payment.hex());
      if (e.entry) json.field("test", e.entry->mode != PaymentMode::live);
      json.end_object();
    });
    tell("dispute:updated", std::move(data), &e.buyer);
  }
  void operator()(const Order::PaymentStarted&) const {}
  void operator()(const Order::PaymentDeclined&) const {}
  void operator()(const Order::RefundDue&) const {}
  void operator()(const Order::Refunded&) const {}
  void operator()(const Order::RefundRefused&) const {}
  void operator()(const Order::OperatorSettled&) const {}
  void operator()(const Order::IntentChanged&) const {}
  void operator()(const Order::TransferReversed&) const {}
  void operator()(const Order::TicketReturned&) const {}
  void operator()(const Order::RecheckScheduled&) const {}
  void operator()(const Order::TicketResold&) const {}
  void operator()(const Order::CalledOff&) const {}
  void operator()(const Order::DeadlineMoved&) const {}
  void operator()(const Order::ShowChanged&) const {}
  void operator()(const Order::BooksChanged&) const {}
  void operator()(const Order::PaymentAdopted&) const {}
  void operator()(const Order::SeatsMoved&) const {}
  void operator()(const Order::MessageSent&) const {}
  void operator()(const Order::ContactSet&) const {}
  void operator()(const Order::ContactErased&) const {}
  void operator()(const Order::GuestSet&) const {}
  void operator()(const Order::Assigned&) const {}
  void operator()(const Order::TermsAccepted&) const {}
  void operator()(const Order::DocumentIssued&) const {}
  void operator()(const Order::ReceiptUnapplied&) const {}
  void operator()(const Order::BuyerReminded&) const {}
  void operator()(const Order::AnswersSet&) const {}
  void operator()(const Order::NewInvoiceRequested&) const {}
};

struct TellPayee : Teller {
  void operator()(const Seller::TransferChanged& e) const {
    auto data = json_of([&](JsonWriter& json) {
      json.begin_object().field("id", e.transfer.reference).field("userId", e.entry.payee.text);
      money(json, "amount", e.transfer.amount);
      money(json, "reversed", e.transfer.reversed);
      json.field("test", e.entry.mode != PaymentMode::live).end_object();
    });
    tell("payout:updated", std::move(data), &e.entry.payee);
  }
  void operator()(const Seller::AccountRecorded&) const {}
  void operator()(const Seller::StepStarted&) const {}
  void operator()(const Seller::StepFinished&) const {}
};

}  // namespace

std::vector<PublicEvent> public_events(const FeedEntry& entry, const EventStyle& style) {
  Events events;
  if (const auto* ticket = std::get_if<Happened<Ticket>>(&entry.what))
    std::visit(TellTicket{{entry, style, events}, ticket->id}, ticket->event);
  if (const auto* order = std::get_if<Happened<Order>>(&entry.what))
    std::visit(TellOrder{{entry, style, events}, order->id}, order->event);
  if (const auto* payee = std::get_if<Happened<Seller>>(&entry.what))
    std::visit(TellPayee{{entry, style, events}}, payee->event);
  PublicSeq seq = 2 * entry.seq;
  for (auto& event : events) event.seq = seq++;
  return events;
}

void name_events(Events& events, const NamesOf& names_of) {
  std::vector<FeedSeq> places;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const FeedSeq entry = events[i].seq / 2;
    const bool goes_on = i + 1 < events.size() && events[i + 1].seq / 2 == entry;
    places.push_back(goes_on ? entry - 1 : entry);
  }
  const auto names = names_of(places);
  for (std::size_t i = 0; i < std::min(names.size(), events.size()); ++i) events[i].id = names[i];
}

ReplayPage replay_page(const FeedCursor& after, const std::vector<FeedEntry>& entries,
                       const EventStyle& style) {
  ReplayPage page{{}, after};
  page.other_history = !proves(after, entries);
  if (page.other_history) return page;
  for (const auto& entry : entries) {
    if (behind(entry).seq > page.through.seq) page.through = behind(entry);
    for (auto& event : public_events(entry, style))
      if (event.seq > after.seq) page.events.push_back(std::move(event));
  }
  return page;
}

bool proves(const FeedCursor& after, const std::vector<FeedEntry>& entries) {
  const FeedSeq seq = after.seq / 2;
  if (seq == 0) return true;  // every history begins there
  if (entries.empty() || entries.front().seq != seq) return false;
  return !after.mark || *after.mark == entries.front().mark;
}

}  // namespace usher::http
