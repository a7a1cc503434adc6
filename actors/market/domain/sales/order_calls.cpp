#include "actors/market/domain/sales/order_calls.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/sales/order_change.hpp"

namespace usher {
namespace {

std::vector<Order::GatewayCall> writes_due(const Order::State& order, TimeMs now) {
  std::vector<Order::GatewayCall> calls;
  for (const auto& payment : order.payments) {
    if (const auto endpoint = next_intent_write(payment, now))
      calls.push_back(gateway_call(*endpoint, order, payment));
    for (auto& call : refund_writes(order, payment)) calls.push_back(std::move(call));
  }
  return calls;
}

// These come about again by themselves after a restore, when their keys may have expired.
bool may_have_been_sent(const Order::State& before, const Order::GatewayCall& call) {
  using enum Refund::Origin;
  const Order::Payment* earlier = before.find_payment(call.payment.id);
  const Refund& refund = *call.payment.find_refund(call.refund);
  // A further attempt follows a reading of the refunds, or the operator's instruction.
  const bool is_unasked =
      !refund.attempt &&
      (refund.origin == resale || refund.origin == automatic || refund.origin == show_cancelled);
  return call.payment.books && (is_unasked || (earlier && earlier->find_refund(call.refund)));
}

void add_new_refund_writes(const Order::State& before, const Order::State& after,
                           const Order::Payment& payment, std::vector<Order::Effect>& out) {
  auto calls = refund_writes(after, payment);
  if (calls.empty()) return;
  const Order::Payment* earlier = before.find_payment(payment.id);
  const auto known = earlier ? refund_writes(before, *earlier) : std::vector<Order::GatewayCall>{};
  for (auto& call : calls) {
    const bool is_new = std::ranges::none_of(known, [&](const auto& old) {
      return old.endpoint == call.endpoint && old.refund == call.refund &&
             old.amount == call.amount;
    });
    if (!is_new) continue;
    if (call.endpoint == GatewayEndpoint::create_refund && may_have_been_sent(before, call))
      call = gateway_call(GatewayEndpoint::list_refunds, after, call.payment);
    out.emplace_back(std::move(call));
  }
}

// A seller's request suspends its tickets until the reversal is answered, so it does not wait out
// earlier refusals. The next refusal ends it.
bool pauses_reversal(const Order::Payment& payment, TimeMs now) {
  return payment.books && now < payment.books->reverse_again_at.value_or(0) &&
         std::ranges::none_of(
             payment.refunds,
             [](const Refund& refund) {
               return refund.awaits_cover && refund.origin == Refund::Origin::seller &&
                      !refund.attempt;
             });
}

}  // namespace

void add_new_writes(const Order::State& before, const Order::State& after, TimeMs now,
                    std::vector<Order::Effect>& out) {
  for (const Order::Payment& payment : after.payments) {
    const Order::Payment* old = before.find_payment(payment.id);
    const auto endpoint = next_intent_write(payment, now);
    const bool was_due =
        old && next_intent_write(*old, now) == endpoint && before.total() == after.total();
    if (endpoint && !was_due) out.emplace_back(gateway_call(*endpoint, after, payment));
    add_new_refund_writes(before, after, payment, out);
  }
  for (const Order::Payment& payment : after.payments)
    if (is_retry_due(after, payment, now))
      out.emplace_back(gateway_call(GatewayEndpoint::list_refunds, after, payment));
}

std::vector<Order::Event> doubt_dropped_reversals(const Order::State& before,
                                                  const Order::State& after, TimeMs now) {
  const auto reverses = [](const Order::State& order, const Order::Payment& payment) {
    const auto calls = refund_writes(order, payment);
    return !calls.empty() && calls.back().endpoint == GatewayEndpoint::reverse_transfer;
  };
  std::vector<Order::Event> events;
  for (const Order::Payment& old : before.payments) {
    if (!old.books || !old.has_charge() || old.terms.destination.empty()) continue;
    const Order::Payment& payment = *after.find_payment(old.id);
    if (payment.books->reverse_again_at || !reverses(before, old) || reverses(after, payment))
      continue;
    Books books = *payment.books;
    books.reverse_again_at = now;
    events.emplace_back(Order::BooksChanged{after.buyer, payment.id, std::move(books)});
  }
  return events;
}

void add_retries(const Order::State& order, TimeMs now, std::vector<Order::Effect>& out) {
  for (auto& call : writes_due(order, now)) {
    if (call.endpoint == GatewayEndpoint::reverse_transfer && pauses_reversal(call.payment, now))
      continue;
    if (call.endpoint == GatewayEndpoint::confirm_intent)
      call.endpoint = GatewayEndpoint::retrieve_intent;
    if (call.endpoint == GatewayEndpoint::create_refund)
      call = gateway_call(GatewayEndpoint::list_refunds, order, call.payment);
    out.emplace_back(std::move(call));
  }
  for (const auto& payment : order.payments) {
    if (payment.is_challenged() && now < payment.intent.hold_until)
      out.emplace_back(gateway_call(GatewayEndpoint::retrieve_intent, order, payment));
    if (has_refund_in(payment, Refund::Status::pending) || needs_refund_request(payment))
      out.emplace_back(gateway_call(GatewayEndpoint::list_refunds, order, payment));
    if (is_undecided_charge(payment) || (payment.recheck_at != 0 && now >= payment.recheck_at))
      out.emplace_back(gateway_call(GatewayEndpoint::charges, order, payment));
  }
}

}  // namespace usher
