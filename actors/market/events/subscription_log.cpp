#include "actors/market/events/subscription_log.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <type_traits>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/feed.hpp"
#include "actors/market/events/subscription_rows.hpp"
#include "actors/runtime/shard_map.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

constexpr std::size_t records_max = 2'000;  // that one call of read_behind looks at
constexpr std::size_t page_min = 16;
constexpr std::size_t page_max = 256;
constexpr std::size_t stream_page = 32;

// Those of the record's events that are wanted, from `from` on.
void add_wanted(const Subscription::State& subscription, std::shared_ptr<const Record> record,
                Place from, std::vector<LoggedEvent>& out) {
  Place place = 2 * record->offset;
  for (const auto subject : subjects_of(*record)) {
    if (place >= from && subscription.wants(subject, record->shard, place))
      out.push_back({record->shard, place, record});
    ++place;
  }
}

template <class Change>
std::vector<std::string_view> subject_if_published(const Record& record, std::string_view subject) {
  const auto event = decode_event<Order>(record.type, record.schema, record.payload);
  // A record that cannot be read keeps its subject, so that delivery waits for a newer program.
  if (event && !is_published(std::get<Change>(*event))) return {};
  return {subject};
}

bool is_of_an_extra(const Record& record) {
  const auto id = key_of<Ticket>(record.stream);
  if (!id || !is_extra(*id)) return false;
  const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
  return event && Ticket::listing_in(*event).show;
}

}  // namespace

std::vector<std::string_view> subjects_of(const Record& record) {
  if (is_of_an_extra(record)) return {};
  switch (static_cast<RecordType>(record.type)) {
    case RecordType::ticket_created:
      return {"ticket:created"};
    case RecordType::ticket_seat_held:
      return {record.version == 1 ? "ticket:created" : "ticket:updated"};
    case RecordType::ticket_resale_reserved:
    case RecordType::ticket_amended:
    case RecordType::ticket_edited:
    case RecordType::ticket_reserved:
    case RecordType::ticket_released:
    case RecordType::ticket_sold:
      return {"ticket:updated"};
    case RecordType::order_placed:
      return subject_if_published<Order::Placed>(record, "order:created");
    case RecordType::order_paid:
      return subject_if_published<Order::Paid>(record, "payment:created");
    case RecordType::order_cancelled: {
      const auto event = decode_event<Order>(record.type, record.schema, record.payload);
      const auto* cancelled = event ? std::get_if<Order::Cancelled>(&*event) : nullptr;
      if (cancelled && !is_published(key_of<Order>(record.stream).value_or(OrderId{}), *cancelled))
        return {};
      if (cancelled && cancelled->reason == Order::Reason::expired)
        return {"expiration:complete", "order:cancelled"};
      return {"order:cancelled"};
    }
    case RecordType::order_refund_changed:
      return subject_if_published<Order::RefundChanged>(record, "refund:updated");
    case RecordType::order_dispute_changed:
      return subject_if_published<Order::DisputeChanged>(record, "dispute:updated");
    case RecordType::seller_transfer_changed:
      return {"payout:updated"};
    default:
      return {};
  }
}

// Whether it belongs to a ticket, an order or a payee, and has a type that only a newer program
// knows. That program may publish it under a subject that is wanted.
static bool is_of_tomorrow(const Record& record) {
  constexpr std::uint16_t no_schema = 0;  // so nothing but the type is looked at
  const auto has_type = [&]<class A>(std::type_identity<A>) {
    const auto event = decode_event<A>(record.type, no_schema, {});
    return event || event.error() != CodecError::unknown_type;
  };
  const bool is_told = record.stream.starts_with(stream_kind<Ticket>) ||
                       record.stream.starts_with(stream_kind<Order>) ||
                       record.stream.starts_with(stream_kind<Seller>);
  return is_told && !has_type(std::type_identity<Ticket>{}) &&
         !has_type(std::type_identity<Order>{}) && !has_type(std::type_identity<Seller>{});
}

bool is_known(const Record& record) {
  const auto reads = [&record]<class A>(std::type_identity<A>) {
    return decode_event<A>(record.type, record.schema, record.payload).has_value();
  };
  return reads(std::type_identity<Ticket>{}) || reads(std::type_identity<Order>{}) ||
         reads(std::type_identity<Seller>{});
}

std::expected<std::optional<Position>, StorageError> read_position(const Journal& journal,
                                                                   const SubscriptionId& id) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::positions);
  query.prefix = row_key_of(id);
  std::optional<Position> position;
  const auto scanned = journal.scan_rows(query, [&](const Row& row, const Journal::SnapshotAt&) {
    position = decode_position(row.value);
    return false;
  });
  if (!scanned) return std::unexpected(scanned.error());
  return position;
}

void put_position(WriteBatch& batch, const SubscriptionId& id, const Position& position,
                  ShardNumber shards) {
  batch.put(Family::views,
            keys::row(static_cast<std::uint8_t>(View::positions), row_key_of(id),
                      ShardMap{shards}.shard_of(slot_of(id))),
            encode(position));
}

std::expected<std::vector<LoggedEvent>, StorageError> read_listed(
    const Journal& journal, const std::vector<Unsettled>& listed) {
  std::vector<LoggedEvent> events;
  for (const Unsettled& each : listed) {
    auto records = journal.read_shard(static_cast<ShardNumber>(each.shard), each.place / 2, 1);
    if (!records) return std::unexpected(records.error());
    if (records->empty() || !is_known(records->front()))
      return std::unexpected(StorageError::unavailable);
    events.push_back(
        {each.shard, each.place, std::make_shared<const Record>(std::move(records->front()))});
  }
  return events;
}

std::expected<std::vector<Stretch>, StorageError> read_behind(
    const Journal& journal, const Subscription::State& subscription, const Places& marks,
    std::size_t first, std::size_t limit) {
  std::vector<Stretch> stretches;
  std::size_t looked_at = 0, found = 0;
  for (std::size_t i = 0; i < marks.size() && found < limit && looked_at < records_max; ++i) {
    Stretch stretch;
    stretch.shard = (first + i) % marks.size();
    stretch.end = marks[stretch.shard];
    const auto shard = static_cast<ShardNumber>(stretch.shard);
    const Offset from = stretch.end / 2;
    if (from >= journal.shard_end(shard)) continue;
    auto records =
        journal.read_shard(shard, from, std::clamp(2 * (limit - found), page_min, page_max));
    if (!records) return std::unexpected(records.error());
    for (auto& record : *records) {
      if (found + stretch.events.size() >= limit || is_of_tomorrow(record)) break;
      const Place end = 2 * (record.offset + 1);
      std::vector<LoggedEvent> wanted;
      add_wanted(subscription, std::make_shared<const Record>(std::move(record)),
                 marks[stretch.shard], wanted);
      if (!wanted.empty() && !is_known(*wanted.front().record)) break;
      std::move(wanted.begin(), wanted.end(), std::back_inserter(stretch.events));
      stretch.end = end;
      ++looked_at;
    }
    found += stretch.events.size();
    stretches.push_back(std::move(stretch));
  }
  return stretches;
}

std::expected<std::optional<LoggedEvent>, StorageError> find_next(
    const Journal& journal, const Subscription::State& subscription,
    const Dispatcher::Question& question) {
  // The mark may be of the node that led before this one, which had more of that shard.
  if (2 * journal.shard_end(static_cast<ShardNumber>(question.shard)) < question.below)
    return std::unexpected(StorageError::unavailable);
  // From the record of the event itself on: it may show a second one.
  for (StreamVersion after = question.version - 1;;) {
    auto records = journal.read_stream(static_cast<ShardNumber>(question.shard), question.stream,
                                       after, stream_page);
    if (!records) return std::unexpected(records.error());
    for (auto& record : *records) {
      if (2 * record.offset >= question.below) return std::nullopt;
      if (is_of_tomorrow(record)) return std::unexpected(StorageError::unavailable);
      after = record.version;
      std::vector<LoggedEvent> wanted;
      add_wanted(subscription, std::make_shared<const Record>(std::move(record)),
                 question.place + 1, wanted);
      if (wanted.empty() || wanted.front().place >= question.below) continue;
      if (!is_known(*wanted.front().record)) return std::unexpected(StorageError::unavailable);
      return wanted.front();
    }
    if (records->size() < stream_page) return std::nullopt;
  }
}

}  // namespace usher
