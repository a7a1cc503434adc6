#include "http/core/json_views.hpp"

#include <algorithm>

#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/sales/checkout.hpp"
#include "base/hex.hpp"
#include "http/admission/admission_view.hpp"
#include "http/front/json.hpp"
#include "http/sales/sale_view.hpp"
#include "http/shows/occasion_view.hpp"

namespace usher::http {
namespace {

constexpr std::size_t ticket_json_bytes = 192;  // a usual one, for reserve()

// ---- what an event is called and what it adds to a history entry

std::string_view name_of(const Ticket::Event& event) {
  struct Name {
    std::string_view operator()(const Ticket::Created&) const { return "created"; }
    std::string_view operator()(const Ticket::Edited&) const { return "edited"; }
    std::string_view operator()(const Ticket::Reserved&) const { return "reserved"; }
    std::string_view operator()(const Ticket::Released&) const { return "released"; }
    std::string_view operator()(const Ticket::Sold&) const { return "sold"; }
    std::string_view operator()(const Ticket::SeatHeld&) const { return "reserved"; }
    std::string_view operator()(const Ticket::ResaleReserved&) const { return "reserved"; }
    std::string_view operator()(const Ticket::Amended& e) const {
      if (std::holds_alternative<Ticket::ResaleUndone>(e.change)) return "resale_undone";
      if (std::holds_alternative<Ticket::Reinstated>(e.change)) return "reinstated";
      const std::string_view status = public_status(e.change);
      return status.empty() ? "updated" : status;
    }
  };
  return std::visit(Name{}, event);
}

std::string_view name_of(Order::Reason reason) {
  switch (reason) {
    case Order::Reason::by_buyer:
      return "by_buyer";
    case Order::Reason::expired:
      return "expired";
    case Order::Reason::show_cancelled:
      return "show_cancelled";
    case Order::Reason::by_seller:
      return "by_seller";
    case Order::Reason::by_operator:
      return "by_operator";
    case Order::Reason::payment_unclear:
      break;
  }
  return "payment_unclear";
}

// Of an entry of an order's history: what happened, and what that adds.
struct WriteOrderEvent {
  JsonWriter& json;
  void with_payment(std::string_view event, const PaymentId& payment) const {
    json.field("event", event).field("paymentId", payment);
  }
  void operator()(const Order::Placed&) const { json.field("event", "placed"); }
  void operator()(const Order::PaymentStarted& e) const {
    with_payment("payment_started", e.payment);
  }
  void operator()(const Order::PaymentDeclined& e) const {
    json.field("event", "payment_declined").field("reason", e.reason);
    if (!e.code.empty()) json.field("code", e.code);
    json.field("paymentId", e.payment);
  }
  void operator()(const Order::Paid& e) const { with_payment("paid", e.payment); }
  void operator()(const Order::Cancelled& e) const {
    json.field("event", "cancelled").field("reason", name_of(e.reason));
  }
  void operator()(const Order::RefundDue& e) const { with_payment("refund_due", e.payment); }
  void operator()(const Order::Refunded& e) const { with_payment("refunded", e.payment); }
  // Why is between the gateway, the operator and us.
  void operator()(const Order::RefundRefused& e) const {
    with_payment("refund_refused", e.payment);
  }
  void operator()(const Order::OperatorSettled& e) const {
    json.field("event", "settled_by_operator").field("verdict", http::name_of(e.verdict));
    json.field("paymentId", e.payment);
  }
  void operator()(const Order::IntentChanged& e) const {
    with_payment("intent_changed", e.payment);
  }
  void operator()(const Order::RefundChanged& e) const {
    with_payment("refund_changed", e.payment);
    json.field("status", status_name(e.refund.status));
  }
  void operator()(const Order::DisputeChanged& e) const {
    with_payment("dispute_changed", e.payment);
    json.field("status", status_name(e.dispute.status));
  }
  void operator()(const Order::TransferReversed& e) const {
    with_payment("transfer_reversed", e.payment);
  }
  void operator()(const Order::TicketReturned& e) const {
    json.field("event", e.is_undone ? "ticket_reinstated" : "ticket_returned");
  }
  void operator()(const Order::TicketResold& e) const {
    json.field("event", e.resale.is_undone ? "resale_undone" : "ticket_resold");
  }
  void operator()(const Order::BooksChanged& e) const { with_payment("books_changed", e.payment); }
  void operator()(const Order::PaymentAdopted& e) const {
    with_payment("payment_adopted", e.payment);
  }
  void operator()(const Order::CalledOff&) const { json.field("event", "show_cancelled"); }
  void operator()(const Order::DeadlineMoved&) const { json.field("event", "deadline_moved"); }
  void operator()(const Order::ShowChanged&) const { json.field("event", "show_changed"); }
  void operator()(const Order::SeatsMoved&) const { json.field("event", "seats_moved"); }
  void operator()(const Order::MessageSent&) const { json.field("event", "message_sent"); }
  void operator()(const Order::ContactSet&) const { json.field("event", "contact_set"); }
  void operator()(const Order::ContactErased&) const { json.field("event", "contact_erased"); }
  void operator()(const Order::GuestSet&) const { json.field("event", "link_issued"); }
  void operator()(const Order::Assigned&) const { json.field("event", "assigned"); }
  void operator()(const Order::TermsAccepted&) const { json.field("event", "terms_accepted"); }
  void operator()(const Order::DocumentIssued&) const { json.field("event", "document_issued"); }
  void operator()(const Order::ReceiptUnapplied& e) const {
    with_payment("receipt_unapplied", e.payment);
  }
  void operator()(const Order::BuyerReminded&) const { json.field("event", "buyer_reminded"); }
  void operator()(const Order::AnswersSet&) const { json.field("event", "answers_set"); }
  void operator()(const Order::NewInvoiceRequested&) const {
    json.field("event", "new_invoice_requested");
  }
  void operator()(const Order::RecheckScheduled& e) const {
    with_payment("recheck_scheduled", e.payment);
  }
};

// What is shown of an order.
struct OrderShown {
  const OrderId& id;
  Version version;
  const UserId& buyer;
  Order::Status status;
  TimeMs deadline;
  DurationMs left_ms;
  const Order::Bought& ticket;
};

void write_shown(JsonWriter& json, const OrderShown& order, const Currency& currency) {
  json.field("userId", order.buyer.text);
  json.field("status", http::name_of(order.status));
  json.field("expiresAt", iso_time(order.deadline));
  json.field("expiresInMs", std::max(DurationMs{0}, order.left_ms));
  json.key("ticket").begin_object();
  json.field("title", order.ticket.title);
  json.key("price").raw(to_decimal(order.ticket.price, currency));
  json.field("version", outside(order.ticket.version));
  json.field("id", order.ticket.id);
  json.end_object();
  json.field("version", outside(order.version));
  json.field("id", order.id);
}

}  // namespace

std::string_view name_of(Order::Status status) {
  switch (status) {
    case Order::Status::created:
      return "created";
    case Order::Status::awaiting_payment:
      return "awaiting:payment";
    case Order::Status::complete:
      return "complete";
    case Order::Status::cancelled:
      break;
  }
  return "cancelled";
}

std::string_view name_of(Order::Verdict verdict) {
  switch (verdict) {
    case Order::Verdict::captured:
      return "captured";
    case Order::Verdict::not_charged:
      return "not_charged";
    case Order::Verdict::refunded:
      break;
  }
  return "refunded";
}

static void write_listing(JsonWriter& json, const TicketId& id, Version version,
                          const Ticket::State& ticket, const Currency& currency) {
  json.field("title", ticket.listing.title);
  json.key("price").raw(to_decimal(ticket.listing.price, currency));
  json.field("userId", ticket.listing.owner.text);
  json.field("version", outside(version));
  if (ticket.hold) json.field("orderId", ticket.hold->order);
  json.field("id", id);
}

void write_ticket(JsonWriter& json, const TicketId& id, Version version,
                  const Ticket::State& ticket, const Currency& currency) {
  write_listing(json.begin_object(), id, version, ticket, currency);
  write_listing_extras(json, ticket, currency);
  json.end_object();
}

void write_order(JsonWriter& json, const OrderId& id, Version version, const Order::State& order,
                 TimeMs now, const Currency& currency, bool marks_test, bool lists_tickets,
                 const Occasions& shows) {
  json.begin_object();
  write_shown(json,
              OrderShown{id, version, order.buyer, order.status, order.deadline,
                         order.has_ended() ? 0 : order.deadline - std::max(now, order.placed_at),
                         order.ticket},
              currency);
  write_sale_status(json, order, marks_test);
  if (order.show) json.field("orderNumber", OrderNumber::of(id).text());
  if (order.awaits_proof()) json.field("awaitsProof", true);
  if (order.gift_card) json.field("giftCard", true);
  if (order.show || lists_tickets || !order.has_tickets())
    write_ordered_tickets(json, order, currency);
  write_occasion(json, order.show_id(), shows);
  json.end_object();
}

void write_reservation(JsonWriter& json, const Reservation& reservation, TimeMs now,
                       const Currency& currency) {
  json.begin_object();
  write_shown(json,
              OrderShown{reservation.order, 1, reservation.buyer, Order::Status::created,
                         reservation.deadline, reservation.deadline - now, reservation.ticket},
              currency);
  json.end_object();
}

void write_entry(JsonWriter& json, const TicketId& id, const HistoryEntry<Ticket>& entry,
                 const Currency& currency) {
  json.begin_object();
  json.field("version", outside(entry.version));
  json.field("at", iso_time(entry.at));
  json.field("event", name_of(entry.event));
  write_listing(json.key("ticket").begin_object(), id, entry.version, entry.state, currency);
  json.end_object().end_object();
}

void write_entry(JsonWriter& json, const OrderId& id, const HistoryEntry<Order>& entry, TimeMs now,
                 const Currency& currency) {
  json.begin_object();
  json.field("version", outside(entry.version));
  json.field("at", iso_time(entry.at));
  std::visit(WriteOrderEvent{json}, entry.event);
  json.key("order");
  write_order(json, id, entry.version, entry.state, now, currency);
  json.end_object();
}

std::string json_array(const std::vector<TicketRow>& rows, const Currency& currency) {
  std::string out;
  out.reserve(2 + rows.size() * ticket_json_bytes);
  JsonWriter{out}.array(rows, [&](JsonWriter& json, const TicketRow& row) {
    write_ticket(json, row.id, row.version, row.state, currency);
  });
  return out;
}

std::string json_array(const std::vector<OrderRow>& rows, TimeMs now, const Currency& currency,
                       bool marks_test, const Occasions& shows) {
  std::string out;
  JsonWriter{out}.array(rows, [&](JsonWriter& json, const OrderRow& row) {
    write_order(json, row.id, row.version, row.state, now, currency, marks_test, false, shows);
  });
  return out;
}

}  // namespace usher::http
