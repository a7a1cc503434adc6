#include "tests/sim/gateway.hpp"

#include <new>
#include <stdexcept>
#include <string>
#include <utility>

#include "tests/sim/describe.hpp"

namespace usher::sim {

namespace {

IntentReport intent_in(IntentReport::Status status, const PaymentId& payment, Money amount) {
  IntentReport intent{"pi_" + payment.hex(), status, amount};
  if (status == IntentReport::Status::succeeded) intent.charge = "ch_" + payment.hex();
  if (status == IntentReport::Status::declined) {
    intent.reason = "refused";
    intent.code = "card_declined";
  }
  return intent;
}

IntentReport present_intent(const PaymentId& payment, const LedgerGateway::Entry& entry) {
  using enum IntentReport::Status;
  const auto unpaid = entry.is_refused ? declined : unconfirmed;
  return intent_in(entry.is_captured    ? succeeded
                   : entry.is_cancelled ? cancelled
                                        : unpaid,
                   payment, entry.amount);
}

}  // namespace

void LedgerGateway::note(const char* what, const PaymentId& payment) {
  trace_.note(what, {}, [&] { return "    gateway: " + brief(payment) + " " + what; });
}

GatewayReply LedgerGateway::perform(const Order::GatewayCall& call) {
  const PaymentId& payment = call.payment.id;
  if (!oracle_.order_of(payment)) {
    report("the gateway is called for " + brief(payment) + ", which no order has started");
    return Unknown{"no such payment"};
  }
  if (call.endpoint == GatewayEndpoint::create_intent) return create(call);
  if (call.endpoint == GatewayEndpoint::list_disputes) return DisputesReport{};
  const auto found = ledger_.find(payment);
  if (found == ledger_.end()) {
    report(brief(payment) + " is used without an intent");
    return Unknown{"no such intent"};
  }
  Entry& entry = found->second;
  if (call.endpoint == GatewayEndpoint::confirm_intent) return confirm(call, entry);
  if (call.endpoint == GatewayEndpoint::create_refund) return refund(call, entry);
  if (happens(moods_.cannot_look)) {
    note("is asked about in vain", payment);
    return Unknown{"no answer"};
  }
  if (call.endpoint == GatewayEndpoint::list_refunds) return RefundsReport{entry.listed};
  if (call.endpoint == GatewayEndpoint::cancel_intent && !entry.is_captured) {
    note("is cancelled", payment);
    entry.is_cancelled = true;
  }
  return present_intent(payment, entry);
}

GatewayReply LedgerGateway::create(const Order::GatewayCall& call) {
  const PaymentId& payment = call.payment.id;
  if (!ledger_.contains(payment) && happens(moods_.turns_away)) {
    note("is turned away", payment);
    return Misconfigured{"a wrong key"};
  }
  const Entry& entry = ledger_.try_emplace(payment, Entry{call.amount}).first->second;
  if (entry.amount != call.amount) report(brief(payment) + " is asked for with another amount");
  note("has an intent", payment);
  if (happens(moods_.hangs_but_took)) return Unknown{"the answer was lost"};
  return intent_in(IntentReport::Status::unconfirmed, payment, entry.amount);
}

GatewayReply LedgerGateway::confirm(const Order::GatewayCall& call, Entry& entry) {
  const PaymentId& payment = call.payment.id;
  const bool is_open = !entry.is_captured && !entry.is_refused && !entry.is_cancelled;
  if (happens(moods_.hangs)) {
    note("hangs", payment);
    return Unknown{"nothing happened"};
  }
  if (happens(moods_.throws)) {
    const bool took = is_open && dice_.one_in(2);
    note(took ? "is answered with poison, and captured" : "is answered with poison", payment);
    if (took) capture(payment, entry);
    if (dice_.one_in(2)) throw std::bad_alloc{};
    throw std::runtime_error("type must be boolean, but is null");
  }
  return is_open ? decide(call, entry) : present_intent(payment, entry);
}

GatewayReply LedgerGateway::decide(const Order::GatewayCall& call, Entry& entry) {
  const PaymentId& payment = call.payment.id;
  const IntentReport refusal = intent_in(IntentReport::Status::declined, payment, entry.amount);
  entry.is_refused = call.payment.token == "tok_bad" || happens(moods_.refuses);
  note(entry.is_refused ? "is refused" : "is captured", payment);
  entry.is_contradicted =
      happens(entry.is_refused ? moods_.captures_after_refusal : moods_.refuses_after_capture);
  if (!entry.is_refused || entry.is_contradicted) capture(payment, entry);
  const bool lies_later = entry.is_contradicted && !entry.is_refused;
  if (lies_later) outbox_.push_back({payment, refusal});
  if (happens(moods_.calls_back)) outbox_.push_back({payment, present_intent(payment, entry)});
  if (happens(moods_.hangs_but_took)) {
    note("is not heard of", payment);
    return Unknown{"the answer was lost"};
  }
  return entry.is_refused ? refusal : present_intent(payment, entry);
}

void LedgerGateway::capture(const PaymentId& payment, Entry& entry) {
  entry.is_captured = true;
  if (written_off_.contains(payment)) entry.is_contradicted = true;
  if (entry.is_contradicted) return;
  const auto* order = oracle_.order_of(payment);
  for (const auto& [other, booked] : ledger_)
    if (other != payment && booked.keeps_money() && !booked.is_contradicted &&
        *oracle_.order_of(other) == *order)
      report(brief(*order) + " is charged twice: " + brief(other) + " and " + brief(payment));
}

GatewayReply LedgerGateway::refund(const Order::GatewayCall& call, Entry& entry) {
  const PaymentId& payment = call.payment.id;
  if (!entry.is_captured || call.amount != entry.amount ||
      call.payment.detail != present_intent(payment, entry).charge) {
    report("a refund of " + brief(payment) + " over something else than was charged");
    return Unknown{"no such charge"};
  }
  if (happens(moods_.throws)) throw std::runtime_error("type must be string");
  if (!entry.listed.empty() && entry.listed.front().id == call.refund)
    return RefundsReport{entry.listed};
  if (entry.refunds > 0) return RefusalReport{"charge_already_refunded"};
  if (entry.refund_is_refused || happens(moods_.refund_refuses)) {
    note("is not given back", payment);
    entry.refund_is_refused = true;
    return RefusalReport{"charge_disputed"};
  }
  if (happens(moods_.refund_is_lost)) {
    note("has its refund lost", payment);
    return Unknown{"nothing happened"};
  }
  note("is refunded", payment);
  entry.refunds = 1;
  entry.listed = {{"re_" + call.refund.hex(), call.refund, Refund::Status::succeeded, call.amount}};
  if (happens(moods_.refund_hangs)) return Unknown{"the answer was lost"};
  return RefundsReport{entry.listed};
}

void LedgerGateway::take_over(const LedgerGateway& other) {
  for (const auto& [payment, entry] : other.ledger_)
    if (oracle_.order_of(payment)) ledger_.emplace(payment, entry);
}

void LedgerGateway::check_books() const {
  std::map<OrderId, int> kept;
  for (const auto& [payment, entry] : ledger_) {
    const auto& id = *oracle_.order_of(payment);
    const auto* order = oracle_.newest<Order>(id);
    const auto* known = order->find_payment(payment);
    if (entry.keeps_money()) {
      ++kept[id];
      if (order->status != Order::Status::complete ||
          known->status != Order::PaymentStatus::captured)
        report("the money of " + brief(payment) + " was kept, but " + brief(id) +
               " is not complete by it");
      if (entry.amount != order->ticket.price)
        report(brief(id) + " was charged another amount than its price");
    } else if (known->status == Order::PaymentStatus::captured) {
      report(brief(id) + " is complete by " + brief(payment) + ", whose money is not here");
    }
    if (entry.refunds > 0 && known->status != Order::PaymentStatus::refunded)
      report("the refund of " + brief(payment) + " is not on record");
  }
  for (const auto& [id, states] : oracle_.all<Order>()) {
    const int wanted = states.back()->status == Order::Status::complete ? 1 : 0;
    if (kept[id] != wanted)
      report(brief(id) + " keeps the money of " + std::to_string(kept[id]) + " payments");
  }
}

}  // namespace usher::sim
