// How each event changes an order.
#include <algorithm>
#include <utility>

#include "actors/market/domain/sales/billing.hpp"
#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace order_events {
namespace {

using Status = Order::Status;
using PaymentStatus = Order::PaymentStatus;

Order::Payment& payment_of(Order::State& order, const PaymentId& id) {
  const auto found = std::find_if(order.payments.begin(), order.payments.end(),
                                  [&](const Order::Payment& payment) { return payment.id == id; });
  INVARIANT(found != order.payments.end());
  return *found;
}

void apply(Order::State& order, const Order::Placed& e) {
  order.ticket = e.ticket;
  order.buyer = e.buyer;
  order.placed_at = e.at;
  order.deadline = e.deadline;
  order.show = e.show;
  order.resale = e.resale;
  order.basket = e.basket;
  order.gift_card = e.gift_card;
  order.reserved_in = e.pool;
}

void apply(Order::State& order, const Order::PaymentStarted& e) {
  order.status = Status::awaiting_payment;
  order.payments.push_back({e.payment, PaymentStatus::started, e.token, {}, e.at, {}, e.terms});
  order.payments.back().books = e.books;
}

void apply(Order::State& order, const Order::PaymentAdopted& e) {
  if (e.lost && order.payments.empty()) order = state_of_lost(*e.lost);
  Order::Payment adopted{e.payment, PaymentStatus::declined, {}, {}, e.at, {}, e.terms};
  adopted.intent = {Intent::Phase::closed, e.intent};
  adopted.books = e.books;
  // A payment in flight stays the last one.
  const bool is_in_flight = order.status == Status::awaiting_payment;
  order.payments.insert(order.payments.end() - (is_in_flight ? 1 : 0), std::move(adopted));
}

void apply(Order::State& order, const Order::BooksChanged& e) {
  payment_of(order, e.payment).books = e.books;
}

void apply(Order::State& order, const Order::PaymentDeclined& e) {
  auto& payment = payment_of(order, e.payment);
  // One that was written off has let go of the order already: that may have ended since.
  if (payment.status == PaymentStatus::started) order.status = Status::created;
  payment.status = PaymentStatus::declined;
  payment.detail = e.reason;
  payment.code = e.code;
}

void note_charge(Order::Payment& payment, const std::string& charge) {
  payment.detail = charge;
  payment.recheck_at = 0;
  if (payment.terms.uses_intent) payment.intent = {Intent::Phase::closed, payment.intent.id};
}

void apply(Order::State& order, const Order::Paid& e) {
  auto& payment = payment_of(order, e.payment);
  payment.status = PaymentStatus::captured;
  note_charge(payment, e.charge);
  order.status = Status::complete;
  order.ended_at = e.at;
}

void write_off(Order::Payment& payment, std::string_view words, std::string_view code) {
  payment.status = PaymentStatus::written_off;
  payment.detail = std::string{words};
  payment.code = std::string{code};
}

void apply(Order::State& order, const Order::Cancelled& e) {
  if (e.reason == Order::Reason::payment_unclear)
    write_off(payment_of(order, payment_in_flight(order).id), Order::unclear_reason,
              decline::payment_unclear);
  order.status = Status::cancelled;
  order.ended_at = e.at;
}

// The order's own status stays: this is about money that came for an attempt already settled.
void apply(Order::State& order, const Order::RefundDue& e) {
  auto& payment = payment_of(order, e.payment);
  payment.status = PaymentStatus::refund_due;
  note_charge(payment, e.charge);
  payment.at = e.at;
  // An adopted payment may have gone back already. As a debt, it first reads what is left.
  const bool is_adopted = payment.books && payment.books->is_advanced;
  if (payment.terms.uses_intent && !is_adopted)
    payment.refunds.push_back({.id = RefundId{payment.id.bytes()},
                               .origin = Refund::Origin::automatic,
                               .amount = order.total(),
                               .reverses_transfer = !payment.terms.destination.empty(),
                               .at = e.at});
}

void apply(Order::State& order, const Order::Refunded& e) {
  payment_of(order, e.payment).status = PaymentStatus::refunded;
}

// `detail` stays the charge: that is what the operator has to look for.
void apply(Order::State& order, const Order::RefundRefused& e) {
  payment_of(order, e.payment).status = PaymentStatus::refund_refused;
}

// What the other verdicts come to is in the event behind this one.
void apply(Order::State& order, const Order::OperatorSettled& e) {
  if (e.verdict != Order::Verdict::not_charged) return;
  write_off(payment_of(order, e.payment), Order::written_off_reason, decline::payment_not_charged);
  order.status = Status::created;
}

void apply(Order::State& order, const Order::IntentChanged& e) {
  payment_of(order, e.payment).intent = e.intent;
}

template <class Record, class IsSame>
void replace_or_add(std::vector<Record>& records, const Record& record, IsSame is_same) {
  const auto found = std::find_if(records.begin(), records.end(), is_same);
  if (found == records.end()) return records.push_back(record);
  *found = record;
}

void apply(Order::State& order, const Order::RefundChanged& e) {
  auto& refunds = payment_of(order, e.payment).refunds;
  // A debt may be refused any number of times, so only its latest refusal is kept.
  if (e.refund.attempt.value_or(0) != 0)
    std::erase_if(refunds, [&](const Refund& old) {
      return old.is_refused() && old.attempt.value_or(0) != 0 && *old.attempt < *e.refund.attempt;
    });
  replace_or_add(refunds, e.refund, [&](const Refund& old) {
    if (e.refund.id != RefundId{}) return old.id == e.refund.id;
    return !old.reference.empty() && old.reference == e.refund.reference;
  });
}

void apply(Order::State& order, const Order::DisputeChanged& e) {
  replace_or_add(payment_of(order, e.payment).disputes, e.dispute,
                 [&](const Dispute& old) { return old.reference == e.dispute.reference; });
}

void apply(Order::State& order, const Order::TransferReversed& e) {
  payment_of(order, e.payment).reversed = e.reversed;
}

void apply(Order::State& order, const Order::TicketReturned& e) {
  const auto is_same = [&](const TicketReturn& old) { return old.ticket == e.returned.ticket; };
  if (e.is_undone)
    std::erase_if(order.returns, is_same);
  else
    replace_or_add(order.returns, e.returned, is_same);
}

void apply(Order::State& order, const Order::RecheckScheduled& e) {
  payment_of(order, e.payment).recheck_at = e.due;
}

void apply(Order::State& order, const Order::TicketResold& e) {
  replace_or_add(order.resold, e.resale,
                 [&](const TicketResale& old) { return old.to == e.resale.to; });
}

void apply(Order::State& order, const Order::CalledOff&) { order.is_called_off = true; }

void apply(Order::State& order, const Order::DeadlineMoved& e) { order.deadline = e.deadline; }

void apply(Order::State& order, const Order::ShowChanged& e) {
  if (!order.told || order.told->changed_at != e.changed_at)
    order.told = Order::ToldOfChange{e.changed_at, {}};
  order.told->holders.push_back(e.holder);
}

void apply(Order::State& order, const Order::ReceiptUnapplied& e) {
  order.payments.push_back({e.payment,
                            PaymentStatus::unapplied,
                            {},
                            std::string{Order::counter_charge},
                            e.at,
                            {},
                            {e.mode}});
  order.payments.back().books = e.books;
}

void apply(Order::State& order, const Order::BuyerReminded&) { order.is_reminded = true; }

template <class Event>
void apply(Order::State& order, const Event& e) {
  apply_record(order, e);
}

void post(Order::State& order, const Entry& entry) {
  Order::Payment& payment = payment_of(order, entry.source.value().payment);
  Balances balances{entry.postings};
  if (payment.balances) balances.add(*payment.balances);
  payment.balances = balances.postings();
}

template <class Event>
void apply_with_entry(Order::State& order, Event& event, TimeMs now) {
  if constexpr (std::is_same_v<Event, Order::Paid>)
    if (order.documents) event.invoiced = invoiced_total(order);
  if constexpr (requires { event.entry; }) {
    const std::int64_t tickets = tickets_sold(order);
    apply(order, event);
    const Order::Payment* payment = order.captured_payment();
    if constexpr (requires { event.payment; }) payment = order.find_payment(event.payment);
    event.entry = payment ? entry_for(order, *payment, tickets, now) : std::nullopt;
    // A refund that fails may leave the same amount owed. Only events with an entry are published.
    if constexpr (std::is_same_v<Event, Order::RefundChanged>)
      if (!event.entry && payment && payment->balances &&
          event.refund.status == Refund::Status::failed)
        event.entry = empty_entry(order, *payment, now);
    if (event.entry) post(order, *event.entry);
  } else {
    apply(order, event);
  }
}

}  // namespace
}  // namespace order_events

Order::State state_of_lost(const LostOrder& lost) {
  Order::State order;
  order.ticket = {lost.ticket, lost.title, lost.total, /*version=*/1};
  order.buyer = lost.buyer;
  order.status = Order::Status::cancelled;
  order.placed_at = order.deadline = order.ended_at = lost.paid_at;
  order.is_lost = true;
  return order;
}

void apply_and_post(Order::State& order, Order::Event& event, TimeMs now) {
  std::visit([&](auto& each) { order_events::apply_with_entry(order, each, now); }, event);
}

void apply_event(Order::State& order, const Order::Event& event) {
  std::visit([&](const auto& each) { order_events::apply(order, each); }, event);
  if (const Entry* entry = Order::entry_in(event)) order_events::post(order, *entry);
}

Order::State Order::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  apply_event(next, event);
  return next;
}

}  // namespace usher
