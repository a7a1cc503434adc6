#include "http/events/export_view.hpp"

#include <variant>

#include "base/json_writer.hpp"

namespace usher::http {

bool ExportView::completes_test_payment(const Order::Event& event) {
  Order::Payment payment{};
  if (const auto* started = std::get_if<Order::PaymentStarted>(&event)) {
    payment.terms = started->terms;
    if (payment.is_test()) test_payments_.insert(started->payment);
  }
  const auto* paid = std::get_if<Order::Paid>(&event);
  if (!paid) return false;
  if (paid->entry && paid->entry->mode != PaymentMode::live) test_payments_.insert(paid->payment);
  // A sandbox charge without terms is recognised by its id.
  payment.id = paid->payment;
  payment.status = Order::PaymentStatus::captured;
  payment.detail = paid->charge;
  return test_payments_.erase(paid->payment) > 0 || payment.is_test();
}

std::string ExportView::lines_of(const FeedEntry& entry) {
  const auto* order = std::get_if<Happened<Order>>(&entry.what);
  const bool is_test = order && completes_test_payment(order->event);
  std::string lines;
  for (const auto& event : public_events(entry, currency_)) {
    lines += json_of([&](JsonWriter& json) {
      json.begin_object().field("seq", event.seq).field("subject", event.subject);
      json.key("data").raw(event.data).field("currency", currency_.code);
      if (is_test) json.field("test", true);
      json.end_object();
    });
    lines += '\n';
  }
  return lines;
}

}  // namespace usher::http
