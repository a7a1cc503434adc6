#include "actors/market/sales/decline_limit.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/serial_actor.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/runtime/exactly_once.hpp"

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

DeclineLimit::DeclineLimit(caf::actor_system& system, const Runtime& runtime, MarketGauges& gauges,
                           const DeclineLimits& limits, DeclineGuard::Tell tell)
    : runtime_(runtime),
      gauges_(gauges),
      guard_(std::make_shared<DeclineGuard>(limits, std::move(tell))) {
  if (!limits.is_off()) actor_ = spawn_serial_actor(system, runtime, "the decline limit");
}

template <class Step>
void DeclineLimit::post(Step step) const {
  if (actor_) run_on(actor_, [guard = guard_, step = std::move(step)] { step(*guard); });
}

Task<> DeclineLimit::begin_attempt(PaymentId payment, UserId buyer, std::string address,
                                   TimeMs now) const {
  if (!actor_) return answered<std::monostate>(std::monostate{});
  return from_callback<std::monostate>([this, payment, buyer = std::move(buyer),
                                        address = std::move(address),
                                        now](Callback<std::monostate> done) mutable {
    post([payment, buyer = std::move(buyer), address = std::move(address), now,
          done = exactly_once(runtime_, std::move(done))](DeclineGuard& guard) {
      const auto wait_s = guard.begin_attempt(payment, buyer, address, now);
      if (!wait_s) return done(std::monostate{});
      done(std::unexpected(
          Refusal{Rejection::too_many_declines, 0, {}, DurationMs{*wait_s} * 1'000}));
    });
  });
}

void DeclineLimit::end_attempt(PaymentId payment, UserId buyer, const Answered<Seen<Order>>& order,
                               TimeMs now) const {
  post([payment, buyer = std::move(buyer), order, now](DeclineGuard& guard) {
    if (!order) guard.count(payment, buyer, order.error().code, now);
    guard.end_attempt(payment, attempt_outcome(order, payment), now);
  });
}

void DeclineLimit::see(const Record& record) const {
  const auto type = static_cast<RecordType>(record.type);
  if (type != RecordType::order_payment_declined && type != RecordType::order_paid) return;
  post([record](DeclineGuard& guard) {
    const auto event = decode_event<Order>(record.type, record.schema, record.payload);
    if (!event) return;
    if (const auto* paid = std::get_if<Order::Paid>(&*event)) guard.settle(paid->payment);
    if (const auto* declined = std::get_if<Order::PaymentDeclined>(&*event)) {
      guard.count(declined->payment, declined->buyer, declined->code, record.time / 1'000);
      guard.settle(declined->payment);
    }
  });
}

void DeclineLimit::hear(const std::string& news) const {
  if (!is_decline_news(news)) return;
  post([news, now = runtime_.clock.now_ms()](DeclineGuard& guard) { guard.hear(news, now); });
}

}  // namespace usher
