#include "actors/market/sales/decline_limit.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/order.hpp"

namespace usher {
namespace {

DeclineGuard::Outcome attempt_outcome(const Answered<Seen<Order>>& order, const PaymentId& id) {
  using Outcome = DeclineGuard::Outcome;
  if (!order)
    return std::holds_alternative<Failure>(order.error().why) ? Outcome::unknown : Outcome::settled;
  const Order::Payment* payment = order->state ? order->state->find_payment(id) : nullptr;
  return payment && payment->is_challenged() ? Outcome::challenged : Outcome::settled;
}

}  // namespace

Answered<void> DeclineLimit::begin_attempt(const PaymentId& payment, const UserId& buyer,
                                           const std::string& address) {
  if (is_off_) return {};
  const std::lock_guard lock{mutex_};
  const auto wait_s = guard_.begin_attempt(payment, buyer, address, clock_.now_ms());
  if (!wait_s) return {};
  return std::unexpected(Refusal{Rejection::too_many_declines, 0, {}, DurationMs{*wait_s} * 1'000});
}

void DeclineLimit::end_attempt(const PaymentId& payment, const UserId& buyer,
                               const Answered<Seen<Order>>& order) {
  if (is_off_) return;
  const TimeMs now = clock_.now_ms();
  const std::lock_guard lock{mutex_};
  if (!order) guard_.count(payment, buyer, order.error().code, now);
  guard_.end_attempt(payment, attempt_outcome(order, payment), now);
}

void DeclineLimit::see(const Record& record) {
  const auto type = static_cast<RecordType>(record.type);
  const bool is_paid = type == RecordType::order_paid;
  if (is_off_ || (type != RecordType::order_payment_declined && !is_paid)) return;
  const std::lock_guard lock{mutex_};
  if (is_paid && !guard_.awaits_outcomes()) return;
  const auto event = decode_event<Order>(record.type, record.schema, record.payload);
  if (!event) return;
  if (const auto* paid = std::get_if<Order::Paid>(&*event)) guard_.settle(paid->payment);
  if (const auto* declined = std::get_if<Order::PaymentDeclined>(&*event)) {
    guard_.count(declined->payment, declined->buyer, declined->code, record.time / 1'000);
    guard_.settle(declined->payment);
  }
}

void DeclineLimit::hear(const std::string& news) {
  if (is_off_ || !is_decline_news(news)) return;
  const std::lock_guard lock{mutex_};
  guard_.hear(news, clock_.now_ms());
}

}  // namespace usher
