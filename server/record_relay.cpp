#include "server/record_relay.hpp"

#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/runtime/queries/log_pages.hpp"
#include "actors/runtime/routing/forwarding.hpp"

namespace usher::cli {
namespace {

constexpr std::string_view relayed_prefix = "records:";

bool is_takedown(const Record& record) {
  if (static_cast<RecordType>(record.type) == RecordType::show_taken_down) return true;
  if (static_cast<RecordType>(record.type) != RecordType::ticket_amended) return false;
  const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
  return event && Ticket::change_in<Ticket::TakenDown>(*event);
}

}  // namespace

// The node that began such a payment counts it towards the limit on declines until it hears of the
// end. Of any other payment, it has the outcome from its own request.
bool RecordRelay::pays_after_challenge(const Record& record) {
  const auto type = static_cast<RecordType>(record.type);
  if (type != RecordType::order_intent_changed && type != RecordType::order_paid &&
      type != RecordType::order_payment_declined)
    return false;
  const std::lock_guard lock{mutex_};
  if (type != RecordType::order_intent_changed && challenges_.empty()) return false;
  const auto event = decode_event<Order>(record.type, record.schema, record.payload);
  if (!event) return false;
  if (const auto* changed = std::get_if<Order::IntentChanged>(&*event);
      changed && changed->intent.phase == Intent::Phase::challenged) {
    if (challenges_.size() == challenges_max) challenges_.erase(challenges_.begin());
    challenges_.insert(changed->payment);
  }
  if (const auto* declined = std::get_if<Order::PaymentDeclined>(&*event))
    challenges_.erase(declined->payment);
  const auto* paid = std::get_if<Order::Paid>(&*event);
  return paid && challenges_.erase(paid->payment) > 0;
}

void RecordRelay::offer(const Runtime& runtime, const std::vector<FeedRecord>& records) {
  if (!runtime.directory.is_placed()) return;
  bool has_urgent = false;
  for (const FeedRecord& each : records) {
    const Record& record = each.record;
    if (!runtime.directory.is_readable(record.shard)) continue;  // old records of an arriving shard
    const auto type = static_cast<RecordType>(record.type);
    // Every replica sends these, so that they survive the loss of the leader.
    const bool is_urgent = sign_out_in(each) || revocation_in(each) || is_takedown(record) ||
                           type == RecordType::order_payment_declined;
    const bool is_awaited = pays_after_challenge(record);
    if (!is_urgent && (!is_awaited || runtime.leaders[record.shard] != runtime.cluster.self))
      continue;
    has_urgent = has_urgent || is_urgent;
    ByteWriter out;
    put_log_record(out, record);
    std::unique_lock lock{mutex_};
    const bool is_full = batch_.append(out.view()).size() >= batch_bytes_max;
    lock.unlock();
    if (is_full) flush(runtime);
  }
  if (has_urgent) flush(runtime);
}

void RecordRelay::flush(const Runtime& runtime) {
  std::unique_lock lock{mutex_};
  const std::string batch = std::exchange(batch_, {});
  lock.unlock();
  if (!batch.empty()) runtime.forwarding->tell_others(std::string{relayed_prefix} + batch);
}

std::vector<FeedRecord> RecordRelay::records_in(std::string_view news) {
  if (!news.starts_with(relayed_prefix)) return {};
  std::vector<FeedRecord> records;
  for (ByteReader in{news.substr(relayed_prefix.size())}; !in.done();) {
    records.push_back({0, get_log_record(in)});
    if (!in.ok()) return {};
  }
  return records;
}

}  // namespace usher::cli
