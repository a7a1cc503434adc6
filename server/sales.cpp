#include "server/sales.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/order.hpp"

namespace usher::cli {
namespace {

// Also one whose payment never had an outcome.
bool has_expired(const Record& record) {
  const auto event = decode_event<Order>(record.type, record.schema, record.payload);
  const auto* cancelled = event ? std::get_if<Order::Cancelled>(&*event) : nullptr;
  return cancelled != nullptr && cancelled->reason != Order::Reason::by_buyer;
}

// The basket's own decline is counted, and not that of each order in it.
bool follows_basket(const Record& record) {
  const auto event = decode_event<Order>(record.type, record.schema, record.payload);
  const auto* declined = event ? std::get_if<Order::PaymentDeclined>(&*event) : nullptr;
  return declined != nullptr && declined->reason == Order::basket_unpaid_reason;
}

// The automatic refund of a late payment is counted by the Refunded event that follows it.
bool completes_refund(const Record& record) {
  const auto event = decode_event<Order>(record.type, record.schema, record.payload);
  const auto* changed = event ? std::get_if<Order::RefundChanged>(&*event) : nullptr;
  if (changed == nullptr || changed->refund.status != Refund::Status::succeeded) return false;
  return changed->refund.origin != Refund::Origin::automatic ||
         (changed->entry && changed->entry->source.value().is_sale);
}

}  // namespace

void Sales::count(const std::vector<FeedRecord>& committed) {
  for (const FeedRecord& each : committed) count_one(each.record);
}

void Sales::count_one(const Record& record) {
  const auto add = [](std::atomic<std::uint64_t>& counter) {
    counter.fetch_add(1, std::memory_order_relaxed);
  };
  switch (static_cast<RecordType>(record.type)) {
    case RecordType::ticket_created:
      add(tickets_offered);
      break;
    case RecordType::order_placed:
      add(orders_placed);
      break;
    case RecordType::order_paid:
      add(orders_paid);
      break;
    case RecordType::order_cancelled:
      add(has_expired(record) ? orders_expired : orders_cancelled);
      break;
    case RecordType::order_payment_declined:
      if (!follows_basket(record)) add(payments_declined);
      break;
    case RecordType::order_refunded:
      add(payments_refunded);
      break;
    case RecordType::order_refund_changed:
      if (completes_refund(record)) add(payments_refunded);
      break;
    case RecordType::account_signed_up:
      add(accounts);
      break;
    default:
      break;
  }
}

}  // namespace usher::cli
