// O10: orders that are paid later, and the money that staff record for them.
#include <algorithm>

#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace pay_later_rules {
namespace {

constexpr DurationMs notice_ms_max = 3 * 86'400'000;  // between the reminder and the deadline

// Settles what the payment owes. Without a member, no money leaves the counter.
void settle(OrderChange& change, const RefundId& id, const std::optional<UserId>& member) {
  change.record<Order::RefundChanged>(
      Refund{.id = id,
             .status = Refund::Status::succeeded,
             .amount = unsent_debt(change.order(), change.payment()),
             .at = change.now(),
             .attempt = 1,
             .member = member});
  INVARIANT(unsent_debt(change.order(), change.payment()) == Money{});
}

bool is_instalment(const Order::State& order, const Order::Payment& payment) {
  return payment.status == Order::PaymentStatus::unapplied &&
         unsent_debt(order, payment) != Money{};
}

void pay_with(OrderChange& change, const Order::RecordReceipt& money, const Books& books) {
  for (const Order::Payment& earlier : std::vector{change.order().payments}) {
    change.turn_to(earlier.id);
    if (is_instalment(change.order(), earlier)) settle(change, RefundId{money.payment.bytes()}, {});
  }
  const Order::StartPayment start{money.payment, change.order().buyer, {}, {money.mode}, books};
  for (Order::Event& event : paid_without_gateway(change.order().buyer, start, change.now()))
    change.record(std::move(event));
}

}  // namespace
}  // namespace pay_later_rules

bool is_applied(const Order::Payment& payment) {
  return payment.status == Order::PaymentStatus::unapplied && !payment.refunds.empty() &&
         !payment.refunds.front().member;
}

Money amount_due(const Order::State& order) {
  Money due = order.total();
  for (const Order::Payment& earlier : order.payments)
    if (pay_later_rules::is_instalment(order, earlier))
      due.minor -= unsent_debt(order, earlier).minor;
  return due;
}

Order::Decision decide_later(const Order::State& order, const Order::RecordReceipt& money,
                             TimeMs now) {
  OrderChange change{order, money.payment, now};
  if (order.find_payment(money.payment)) return change.finish();
  if (!order.pay_later() || order.is_free()) return reject(Rejection::not_payable_later);
  if (order.basket_terms()) return reject(Rejection::basket_refused);
  if (order.status == Order::Status::awaiting_payment) return reject(Rejection::payment_in_flight);
  // Declined cards do not count, so that they cannot keep the buyer from paying in another way.
  if (static_cast<std::size_t>(std::ranges::count(order.payments, Order::PaymentStatus::unapplied,
                                                  &Order::Payment::status)) >= Order::payments_max)
    return reject(Rejection::too_many_payments);
  // So a second click, or a colleague, cannot record the rest again.
  if (money.amount == Money{} && order.has_ended())
    return reject(order.captured_payment() ? Rejection::order_complete
                                           : Rejection::order_cancelled);

  Books books{.payee = order.show.value().seller, .counter = money.receipt};
  const Money due = amount_due(order);
  const Money amount = money.amount == Money{} ? due : money.amount;
  INVARIANT(amount > Money{});
  books.unapplied = amount;
  PaymentId rest = money.payment;
  if (order.status == Order::Status::created && amount >= due) {
    pay_later_rules::pay_with(change, money, {.payee = books.payee, .counter = money.receipt});
    books.unapplied = Money{amount.minor - due.minor};
    auto bytes = money.payment.bytes();
    bytes.back() ^= 1U;
    rest = PaymentId{bytes};
  }
  if (*books.unapplied != Money{})
    change.record(Order::Event{Order::ReceiptUnapplied{order.buyer, rest, money.mode, books, now}});
  return change.finish();
}

Order::Decision decide_later(const Order::State& order, const Order::RecordPayback& paid,
                             TimeMs now) {
  OrderChange change{order, {}, now};
  const auto is_known = [&](const Order::Payment& each) { return each.find_refund(paid.refund); };
  if (std::ranges::any_of(order.payments, is_known)) return change.finish();
  for (const Order::Payment& payment : order.payments) {
    change.turn_to(payment.id);
    if (payment.counter() && unsent_debt(order, payment) != Money{})
      pay_later_rules::settle(change, paid.refund, paid.member);
  }
  return change.finish();
}

Order::Decision decide_later(const Order::State& order, const Order::MoveDeadline& move,
                             TimeMs now) {
  if (!order.pay_later()) return reject(Rejection::not_payable_later);
  if (order.status == Order::Status::complete) return reject(Rejection::order_complete);
  if (order.status == Order::Status::cancelled) return reject(Rejection::order_cancelled);
  OrderChange change{order, {}, now};
  if (move.deadline != order.deadline)
    change.record(Order::Event{Order::DeadlineMoved{order.buyer, move.deadline}});
  return change.finish();
}

std::optional<TimeMs> reminder_to_pay_at(const Order::State& order) {
  if (!order.pay_later() || order.is_reminded || order.status != Order::Status::created)
    return std::nullopt;
  return order.deadline - std::clamp<DurationMs>((order.deadline - order.placed_at) / 2, 0,
                                                 pay_later_rules::notice_ms_max);
}

}  // namespace usher
