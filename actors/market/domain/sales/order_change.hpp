// Shared by the files that hold the order's rules: order.cpp and order_*.cpp.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "actors/market/domain/sales/order.hpp"

namespace usher {

// Order::evolve() in place.
void apply_event(Order::State& order, const Order::Event& event);

// A decision about one payment, built in steps that each see the state after the earlier ones.
class OrderChange {
 public:
  OrderChange(Order::State order, PaymentId payment, TimeMs now)
      : order_(std::move(order)), payment_(payment), now_(now) {}

  // References into the state last until the next record() or run().
  [[nodiscard]] const Order::State& order() const { return order_; }
  [[nodiscard]] const Order::Payment& payment() const { return *order_.find_payment(payment_); }
  [[nodiscard]] TimeMs now() const { return now_; }
  [[nodiscard]] bool has_events() const { return !accepted_.events.empty(); }

  void turn_to(PaymentId payment) { payment_ = payment; }
  void record(Order::Event event) {
    apply_event(order_, event);
    accepted_.events.push_back(std::move(event));
  }
  // For an event that starts with the buyer and the payment.
  template <class Event, class... Rest>
  void record(Rest... rest) {
    record(Order::Event{Event{order_.buyer, payment_, std::move(rest)...}});
  }
  // Records the events of another command.
  void run(const Order::Command& command) {
    auto decided = Order::decide(&order_, command, now_);
    if (!decided) return;
    for (auto& event : decided->events) record(std::move(event));
  }
  void call(Order::GatewayCall call) { accepted_.effects.emplace_back(std::move(call)); }

  [[nodiscard]] Order::Decision finish() { return std::move(accepted_); }

 private:
  Order::State order_;
  PaymentId payment_;
  TimeMs now_;
  Accepted<Order::Event, Order::Effect> accepted_;
};

template <class Edit>
void edit_books(OrderChange& change, Edit edit) {
  Books books = change.payment().books.value();
  edit(books);
  if (books != *change.payment().books) change.record<Order::BooksChanged>(std::move(books));
}

[[nodiscard]] inline Order::GatewayCall gateway_call(GatewayEndpoint endpoint,
                                                     const Order::State& order,
                                                     const Order::Payment& payment) {
  return {.endpoint = endpoint,
          .payment = payment,
          .amount = order.total(),
          .title = order.ticket.title,
          .buyer = order.buyer};
}

// O2: there is exactly one while the order awaits payment.
[[nodiscard]] const Order::Payment& payment_in_flight(const Order::State& order);

[[nodiscard]] Order::Decision settle_payment(const Order::State& order,
                                             const Order::Payment& payment,
                                             const Order::Captured& captured, TimeMs now);
[[nodiscard]] Order::Decision settle_payment(const Order::State& order,
                                             const Order::Payment& payment,
                                             const Order::Refused& refused, TimeMs now);

// ---- order_baskets.cpp

[[nodiscard]] Order::Decision open_order(const Order::Open& open, TimeMs now);
// Whether the order may be paid by a basket, or without one.
[[nodiscard]] std::optional<Rejection> why_not_paid_so(const Order::State& order,
                                                       const Order::StartPayment& start);
[[nodiscard]] Order::StartPayment as_payment_of(const Basket& basket, Order::StartPayment start);
Order::Decision decide_basket(const Order::State&, const Order::Open&, TimeMs);
Order::Decision decide_basket(const Order::State&, const Order::Contribute&, TimeMs);
Order::Decision decide_basket(const Order::State&, const Order::Conclude&, TimeMs);
Order::Decision decide_basket(const Order::State&, const Order::NoteReturn&, TimeMs);
Order::Decision decide_basket(const Order::State&, const Order::ConfirmReturn&, TimeMs);
Order::Decision decide_basket(const Order::State&, const Order::DropNight&, TimeMs);
// A basket has only one payment.
[[nodiscard]] std::vector<Order::Event> end_declined_basket(const Order::State& order, TimeMs now);
void tell_other_orders(const Order::State& before, const Order::Command& command,
                       const Order::State& after, std::vector<Order::Effect>& effects);
[[nodiscard]] std::optional<TimeMs> waits_for_other_orders_since(const Order::State& order);

// ---- order_events.cpp

[[nodiscard]] Order::State state_of_lost(const LostOrder& lost);
// Applies the event, and gives it the entry that makes the balances follow (O9).
void apply_and_post(Order::State& order, Order::Event& event, TimeMs now);

// ---- order_pay_later.cpp

Order::Decision decide_later(const Order::State&, const Order::RecordReceipt&, TimeMs);
Order::Decision decide_later(const Order::State&, const Order::RecordPayback&, TimeMs);
Order::Decision decide_later(const Order::State&, const Order::MoveDeadline&, TimeMs);
// When its buyer is reminded to pay, if that is still to come.
[[nodiscard]] std::optional<TimeMs> reminder_to_pay_at(const Order::State& order);

// ---- order_intents.cpp

// The write that the payment's intent needs next, if any.
[[nodiscard]] std::optional<GatewayEndpoint> next_intent_write(const Order::Payment& payment,
                                                               TimeMs now);
[[nodiscard]] Order::Decision leave_challenge(const Order::State& order, const PaymentId& payment,
                                              TimeMs now);
void observe_intent(OrderChange& change, const Order::Observe& observed);
// A stored charge is a payment without an intent, as releases up to 0.5.0 made through Stripe's
// Charges API. It may be missing from the gateway's search for so long.
inline constexpr DurationMs charge_search_lag_ms = 3'600'000;
// A stored charge is only looked for, and never sent again.
[[nodiscard]] bool is_undecided_charge(const Order::Payment& payment);
// A stored charge that has to go back has no refund on record, although one may have been sent.
[[nodiscard]] bool needs_refund_request(const Order::Payment& payment);
// Call it only when the gateway has just listed the refunds.
void request_refund_of_charge(OrderChange& change);
void observe_charge(OrderChange& change, const GatewayReport& report);

// ---- order_refunds.cpp

// Of refunds and of disputes, per payment. Reconciliation reports any beyond it.
inline constexpr std::size_t reported_records_max = 200;

// Decides whether it reverses the gateway's transfer or waits for the payee's money.
void record_refund(OrderChange& change, Refund refund);
// Those whose money has gone back, or to a basket. `relists` applies to tickets that no refund
// names.
void take_back_tickets(OrderChange& change, bool relists = false);
// Whether amounts that name no ticket have returned the whole payment.
[[nodiscard]] bool ends_all_tickets(const Order::State& order, const Order::Payment& payment);
[[nodiscard]] bool is_disputed(const Order::Payment& payment);  // a dispute is open or lost
[[nodiscard]] bool has_refund_in(const Order::Payment& payment, Refund::Status status);
// All that it owes is in refunds that wait for the shop's balance at the gateway.
[[nodiscard]] bool only_awaits_funds(const Order::State& order, const Order::Payment& payment);
// The other refunds to note, the refunds to create and the transfer to reverse, in this order.
[[nodiscard]] std::vector<Order::GatewayCall> refund_writes(const Order::State& order,
                                                            const Order::Payment& payment);
[[nodiscard]] Order::Decision request_refund(const Order::State& order,
                                             const Order::RequestRefund& request, TimeMs now);
// Refunds, disputes and reversals.
void observe_returns(OrderChange& change, const Order::Observe& observed);
[[nodiscard]] Order::Decision note_resale(const Order::State& order, const TicketResale& resale,
                                          TimeMs now);
// Requests the refund of all that is left, once. Nothing while the order cannot be refunded.
[[nodiscard]] std::vector<Order::Event> refund_called_off(const Order::State& order, TimeMs now);

// ---- order_other_refunds.cpp

// The operator has returned what a failed refund left owed.
[[nodiscard]] Order::Decision settle_owed_refund(const Order::State& order,
                                                 const Order::OperatorSettled& verdict);
// A verdict on a payment that bought nothing stands for whatever has not gone back otherwise. This
// records that amount, which must come before a dispute or a failed refund changes the rest.
void record_amount_of_verdict(OrderChange& change);
// The call that notes their total, if the gateway does not have it yet.
[[nodiscard]] std::optional<Order::GatewayCall> other_refunds_to_note(
    const Order::State& order, const Order::Payment& payment);
// `report` has the total at the gateway. Whatever the order lacks of it is recorded again.
void observe_other_refunds(OrderChange& change, const RefundsReport& report,
                           bool are_refunds_listed);

// ---- order_books.cpp

// Whether the order's tickets, or their other sales, depend on the difference.
[[nodiscard]] bool changes_chain(const Order::State& before, const Order::State& after);
// A debt is tried again only once the gateway has listed the payment's refunds, because a restore
// may have lost an attempt that succeeded.
[[nodiscard]] bool is_retry_due(const Order::State& order, const Order::Payment& payment,
                                TimeMs now);
// O9: the events that the state calls for. `listed` is the payment whose refunds were just listed.
[[nodiscard]] std::vector<Order::Event> follow_books(const Order::State& order, bool needs_clearing,
                                                     const PaymentId* listed, TimeMs now);
// Those that wait for the payee's money were never sent.
void withdraw_waiting_refunds(OrderChange& change);
// Whether the ticket has left the order, and no refund that names it says so at the gateway.
[[nodiscard]] bool has_left_unnamed(const Order::State& order, const Order::Payment& payment,
                                    const TicketId& ticket);
// Whether the refunds that are requested or pending add up to more than the buyer is owed.
[[nodiscard]] bool would_overpay(const OrderChange& change);
// Call it only when the gateway has just listed its refunds, and so is known to lack these.
void fail_open_requests(OrderChange& change, std::string_view reason);
// A seller cannot start a refund that the seller's money does not cover.
void fail_uncovered_requests(OrderChange& change);
void observe_refused_reversal(OrderChange& change);
Order::Decision decide_books(const Order::State&, const Order::OpenBooks&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::NoteCover&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::NoteStanding&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::UndoResale&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::Reinstate&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::NoteHandback&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::NoteHolder&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::FollowShowEnd&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::FinishClearing&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::Offset&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::Instruct&, TimeMs);
Order::Decision decide_books(const Order::State&, const Order::AdoptPayment&, TimeMs);

// ---- order_records.cpp

Order::Decision decide_records(const Order::State&, const Order::MoveSeats&, TimeMs);
Order::Decision decide_records(const Order::State&, const Order::SendMessage&, TimeMs);
Order::Decision decide_records(const Order::State&, const Order::SetContact&, TimeMs);
Order::Decision decide_records(const Order::State&, const Order::NoteDocument&, TimeMs);
Order::Decision decide_records(const Order::State&, const Order::SetGuest&, TimeMs);
Order::Decision decide_records(const Order::State&, const Order::Assign&, TimeMs);
Order::Decision decide_records(const Order::State&, const Order::AcceptTerms&, TimeMs);
Order::Decision decide_records(const Order::State&, const Order::SetAnswers&, TimeMs);
// Erases the answers if their time is over, and keeps the contact.
[[nodiscard]] Order::Decision erase_old_answers(const Order::State& order, TimeMs now);
void apply_record(Order::State&, const Order::AnswersSet&);
void apply_record(Order::State&, const Order::NewInvoiceRequested&);
void apply_record(Order::State&, const Order::SeatsMoved&);
void apply_record(Order::State&, const Order::MessageSent&);
void apply_record(Order::State&, const Order::ContactSet&);
void apply_record(Order::State&, const Order::ContactErased&);
void apply_record(Order::State&, const Order::GuestSet&);
void apply_record(Order::State&, const Order::Assigned&);
void apply_record(Order::State&, const Order::TermsAccepted&);
void apply_record(Order::State&, const Order::DocumentIssued&);

// ---- order_shows.cpp

[[nodiscard]] Order::Decision place_order(const Order::Place& place, TimeMs now);
// For an order that is free, or that is paid at the box office.
[[nodiscard]] std::vector<Order::Event> paid_without_gateway(const UserId& buyer,
                                                             const Order::StartPayment& start,
                                                             TimeMs now);
void tell_voucher(const Order::State& order, bool is_used, std::vector<Order::Effect>& effects);
// O8: the events that the state calls for.
[[nodiscard]] std::vector<Order::Event> follow_call_off(const Order::State& order, TimeMs now);
[[nodiscard]] Order::TellTicket outcome_of_return(const TicketReturn& returned);
void add_ticket_reminders(const Order::State& order, std::vector<Reminder>& out);
// For a show, replaces every TellTicket by one TellSeats.
void tell_seats_together(const Order::State& order, std::vector<Order::Effect>& effects);

}  // namespace usher
