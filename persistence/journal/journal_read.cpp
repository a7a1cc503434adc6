// Reading: by stream, by shard, by the feed, and listings over all shards.
#include <algorithm>
#include <limits>
#include <map>

#include "persistence/journal.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/journal/version_cache.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/wal/dropped_shards.hpp"

namespace usher {
namespace {

// More than this is read in pages, whatever `limit` says: a vector never starts larger.
constexpr std::size_t reserve_max = 1024;

constexpr std::unexpected<StorageError> corrupt{StorageError::corrupt};
constexpr std::unexpected<StorageError> not_held{StorageError::not_held};

// Call it after a read has its value or cursor: a shard is marked before its data is deleted.
bool is_dropped(const Journal& journal, ShardNumber shard) {
  return shard < journal.shard_count() && !journal.holds(shard);
}

// A damaged snapshot counts as none: the records are the truth, and they are all there.
std::expected<std::optional<Snapshot>, StorageError> read_snapshot_value(
    const std::expected<std::optional<std::string>, StorageError>& value) {
  if (!value) return std::unexpected(value.error());
  return *value ? keys::read_snapshot_value(**value) : std::nullopt;
}

// Of the rows with one key.
const std::string behind_all_shards = keys::shard_prefix(keys::no_shard);

KeyRange range_of(const RowQuery& query) {
  KeyRange range = keys::all_with(keys::row_prefix(query.view, query.prefix), query.direction);
  if (!query.after) return range;
  std::string after = keys::row_prefix(query.view, *query.after);
  if (query.direction == Direction::ascending) {
    range.lower = std::max(range.lower, after + behind_all_shards);
  } else if (range.upper.empty() || after < range.upper) {
    range.upper = std::move(after);
  }
  return range;
}

// Until `visit` says false.
template <class Visit>
std::expected<void, StorageError> each_row(Cursor& cursor, const Journal& journal,
                                           const ShardSet* wanted, Visit visit) {
  if (wanted)
    for (const ShardNumber shard : *wanted)
      if (!journal.holds(shard)) return not_held;
  for (Row row; cursor.valid(); cursor.next()) {
    const auto key = keys::read_row_key(cursor.key());
    if (!key || key->shard >= journal.shard_count()) return corrupt;
    if (wanted ? !has_shard(*wanted, key->shard) : !journal.holds(key->shard)) continue;
    row.shard = key->shard;
    row.key = key->key;
    row.value = cursor.value();
    if (!visit(row)) return {};
  }
  if (cursor.error()) return std::unexpected(*cursor.error());
  return {};
}

// Where the `limit` records after seq `after` are stored, in the order of the feed.
std::expected<std::vector<keys::FeedRun>, StorageError> read_feed_runs(Cursor& feed, FeedSeq after,
                                                                       std::size_t limit) {
  std::vector<keys::FeedRun> runs;
  for (std::size_t found = 0; found < limit && feed.valid(); feed.next()) {
    const auto entry = keys::read_feed_entry(feed.key(), feed.value());
    const FeedSeq wanted = after + found + 1;
    if (!entry || entry->first > wanted) return corrupt;
    if (entry->first < wanted && found > 0) return corrupt;
    std::uint64_t to_pass = wanted - entry->first;
    for (const keys::FeedRun& run : entry->runs) {
      const std::uint64_t passed = std::min(run.count, to_pass);
      to_pass -= passed;
      const std::size_t count = std::min(run.count - passed, limit - found);
      if (count > 0) runs.push_back({run.shard, run.first + passed, count});
      found += count;
      if (found == limit) return runs;
    }
  }
  if (feed.error()) return std::unexpected(*feed.error());
  return runs;
}

}  // namespace

Offset Journal::shard_end(ShardNumber shard) const {
  return shard < options_.shard_count ? ends_[shard].load() : 0;
}

std::expected<Record, StorageError> Journal::read_record(ShardNumber shard, Offset offset,
                                                         Reach reach) const {
  const auto bytes = store_.get(Family::journal, keys::journal(shard, offset), reach);
  if (is_dropped(*this, shard)) return not_held;
  if (!bytes) return std::unexpected(bytes.error());
  if (!*bytes) return corrupt;
  return decode_record(**bytes, shard, offset);
}

std::expected<std::vector<Record>, StorageError> Journal::read_stream(ShardNumber shard,
                                                                      std::string_view stream,
                                                                      StreamVersion after,
                                                                      std::size_t limit,
                                                                      Reach reach) const {
  std::vector<Record> records;
  if (after == std::numeric_limits<StreamVersion>::max()) return records;
  const std::string prefix = keys::stream_prefix(shard, stream);
  KeyRange range = keys::all_with(prefix);
  range.lower = keys::with_version(prefix, after + 1);
  const auto cursor = store_.scan(Family::streams, std::move(range), reach);
  if (is_dropped(*this, shard)) return not_held;
  for (; records.size() < limit && cursor->valid(); cursor->next()) {
    const auto key = keys::read_stream_key(cursor->key());
    const auto offset = keys::read_stream_value(cursor->value());
    if (!key || !offset || key->version != after + records.size() + 1) return corrupt;
    auto record = read_record(shard, *offset, reach);
    if (!record) return std::unexpected(record.error());
    if (record->stream != stream || record->version != key->version) return corrupt;
    records.push_back(std::move(*record));
  }
  if (cursor->error()) return std::unexpected(*cursor->error());
  return records;
}

std::expected<bool, StorageError> Journal::has_stream(ShardNumber shard, std::string_view stream,
                                                      Reach reach) const {
  const auto first =
      store_.get(Family::streams, keys::with_version(keys::stream_prefix(shard, stream), 1), reach);
  if (is_dropped(*this, shard)) return not_held;
  if (!first) return std::unexpected(first.error());
  return first->has_value();
}

std::expected<std::optional<Snapshot>, StorageError> Journal::read_snapshot(ShardNumber shard,
                                                                            std::string_view stream,
                                                                            Reach reach) const {
  const auto value = store_.get(Family::snapshots, keys::snapshot(shard, stream), reach);
  if (is_dropped(*this, shard)) return not_held;
  return read_snapshot_value(value);
}

std::expected<std::vector<std::string>, StorageError> Journal::read_bytes(
    ShardNumber shard, Offset from, Offset until, std::size_t bytes_max) const {
  std::vector<std::string> records;
  std::size_t bytes = 0;
  const auto cursor =
      store_.scan(Family::journal, {keys::journal(shard, from), keys::journal(shard, until)});
  if (is_dropped(*this, shard)) return not_held;
  for (; cursor->valid() && bytes <= bytes_max; cursor->next()) {
    if (cursor->key() != keys::journal(shard, from + records.size())) break;
    bytes += cursor->value().size();
    records.emplace_back(cursor->value());
  }
  if (records.empty() && cursor->error()) return std::unexpected(*cursor->error());
  return records;
}

std::expected<std::vector<Record>, StorageError> Journal::read_wanted(ShardNumber shard,
                                                                      Offset from, Offset until,
                                                                      std::size_t bytes_max,
                                                                      RecordFilter wanted) const {
  std::vector<Record> records;
  const auto cursor =
      store_.scan(Family::journal, {keys::journal(shard, from), keys::journal(shard, until)});
  if (is_dropped(*this, shard)) return not_held;
  Offset next = from;
  for (std::size_t bytes = 0; cursor->valid() && bytes <= bytes_max; cursor->next(), ++next) {
    const auto parts = read_record_parts(cursor->value(), shard, next);
    if (!parts) break;
    if (next + 1 < until && !wanted(parts->type, parts->stream)) continue;
    bytes += cursor->value().size();
    records.push_back(to_record(*parts));
  }
  if (records.empty()) return std::unexpected(cursor->error().value_or(StorageError::corrupt));
  return records;
}

std::expected<std::vector<Record>, StorageError> Journal::read_shard(ShardNumber shard, Offset from,
                                                                     std::size_t limit) const {
  std::vector<Record> records;
  records.reserve(std::min(limit, reserve_max));
  KeyRange range = keys::all_with(keys::shard_prefix(shard));
  range.lower = keys::journal(shard, from);
  const auto cursor = store_.scan(Family::journal, std::move(range));
  if (is_dropped(*this, shard)) return not_held;
  for (; records.size() < limit && cursor->valid(); cursor->next()) {
    const Offset offset = from + records.size();
    if (cursor->key() != keys::journal(shard, offset)) return corrupt;
    auto record = decode_record(cursor->value(), shard, offset);
    if (!record) return std::unexpected(record.error());
    records.push_back(std::move(*record));
  }
  if (cursor->error()) return std::unexpected(*cursor->error());
  return records;
}

std::expected<std::vector<ReminderKey>, StorageError> Journal::read_reminders(
    ShardNumber shard, const std::optional<ReminderKey>& after, std::int64_t until,
    std::size_t limit) const {
  std::vector<ReminderKey> reminders;
  KeyRange range = keys::all_with(keys::shard_prefix(shard));
  if (after) range.lower = keys::successor(keys::reminder(shard, *after));
  if (until < std::numeric_limits<std::int64_t>::max())
    range.upper = keys::reminders_from(shard, until + 1);
  if (range.lower >= range.upper) return reminders;
  const auto cursor = store_.scan(Family::reminders, std::move(range));
  if (is_dropped(*this, shard)) return not_held;
  for (; reminders.size() < limit && cursor->valid(); cursor->next()) {
    auto reminder = keys::read_reminder(cursor->key());
    if (!reminder) return corrupt;
    reminders.push_back(std::move(*reminder));
  }
  if (cursor->error()) return std::unexpected(*cursor->error());
  return reminders;
}

std::expected<void, StorageError> Journal::scan_rows(
    const RowQuery& query,
    const std::function<bool(const Row&, const SnapshotAt& snapshot_at)>& visit) const {
  const auto moment = store_.moment();
  const SnapshotAt snapshot_at = [&](ShardNumber shard, std::string_view stream) {
    if (is_dropped(*this, shard)) return read_snapshot_value(not_held);
    return read_snapshot_value(moment->get(Family::snapshots, keys::snapshot(shard, stream)));
  };

  const auto cursor = moment->scan(Family::views, range_of(query));
  return each_row(*cursor, *this, query.shards,
                  [&](const Row& row) { return visit(row, snapshot_at); });
}

std::expected<std::vector<Row>, StorageError> Journal::read_rows(const RowQuery& query,
                                                                 std::size_t limit,
                                                                 Reach reach) const {
  std::vector<Row> rows;
  if (limit == 0) return rows;
  const auto cursor = store_.scan(Family::views, range_of(query), reach);
  const auto read = each_row(*cursor, *this, query.shards, [&](const Row& row) {
    rows.push_back(row);
    return rows.size() < limit;
  });
  if (!read) return std::unexpected(read.error());
  return rows;
}

std::expected<std::vector<Record>, StorageError> Journal::read_run(ShardNumber shard, Offset from,
                                                                   std::size_t count) const {
  auto records = read_wanted(shard, from, from + count, std::numeric_limits<std::size_t>::max(),
                             [](std::uint16_t, std::string_view) { return true; });
  if (records && records->size() < count) return corrupt;
  return records;
}

std::expected<std::vector<FeedRecord>, StorageError> Journal::read_feed(FeedSeq after,
                                                                        std::size_t limit) const {
  std::vector<FeedRecord> records;
  if (!has_feed()) return not_held;
  const FeedSeq end = feed_end();
  if (after >= end) return records;  // also what most polls find
  // The store shows a turn a moment before that is the end: a cursor there would be of no history.
  limit = std::min<FeedSeq>(limit, end - after);
  // The first entry that ends behind `after` may begin before it.
  const auto cursor = store_.scan(Family::feed, {keys::feed(after + 1), {}, Direction::ascending});
  if (!has_feed()) return not_held;
  const auto runs = read_feed_runs(*cursor, after, limit);
  if (!runs) return std::unexpected(runs.error());

  // The runs of a shard follow each other, so one scan reads them all.
  struct OfShard {
    Offset first = 0;
    std::size_t count = 0;
    std::vector<Record> records = {};
  };
  std::map<ShardNumber, OfShard> shards;
  for (const keys::FeedRun& run : *runs) {
    OfShard& own = shards.try_emplace(run.shard, run.first).first->second;
    if (run.first != own.first + own.count) return corrupt;
    own.count += run.count;
  }
  for (auto& [shard, own] : shards) {
    auto read = read_run(shard, own.first, own.count);
    if (!read) return std::unexpected(read.error());
    own.records = *std::move(read);
  }
  records.reserve(std::min(limit, reserve_max));
  for (const keys::FeedRun& run : *runs) {
    OfShard& own = shards.at(run.shard);
    for (Record& record : std::span{own.records}.subspan(run.first - own.first, run.count))
      records.push_back({after + records.size() + 1, std::move(record)});
  }
  return records;
}

}  // namespace usher
