// Writing: check every append, give it its place, and write all of them as one batch.
#include "persistence/journal.hpp"

#include <algorithm>
#include <map>

#include "base/invariant.hpp"
#include "persistence/journal/erasure.hpp"
#include "persistence/journal/journal_waiting.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/journal/version_cache.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {
namespace {

bool is_stream_name(std::string_view name) {
  return !name.empty() && name.size() <= stream_name_bytes_max;
}

// Payloads, states and rows together. nullopt: something in it exceeds a named limit.
std::optional<std::size_t> bytes_in(const Append& append) {
  std::size_t bytes = 0;
  for (const StreamAppend& stream : append.streams) {
    if (!is_stream_name(stream.stream)) return std::nullopt;
    bytes += stream.state ? stream.state->size() : 0;
    for (const NewRecord& record : stream.records) {
      if (record.payload.size() > payload_bytes_max) return std::nullopt;
      bytes += record.payload.size();
    }
  }
  for (const ReminderChange& change : append.reminders)
    if (!is_stream_name(change.key.stream)) return std::nullopt;
  for (const RowChange& row : append.rows) {
    if (row.key.size() > row_key_bytes_max) return std::nullopt;
    bytes += row.key.size() + (row.value ? row.value->size() : 0);
  }
  return bytes <= append_bytes_max ? std::optional{bytes} : std::nullopt;
}

// A change is valid only during its visit.
void each_derived(ShardNumber shard, std::span<const ReminderChange> reminders,
                  std::span<const RowChange> rows, const auto& visit) {
  ByteWriter key;
  for (const ReminderChange& change : reminders)
    visit(RedoChange{Family::reminders, keys::put_reminder(key.clear(), shard, change.key).view(),
                     change.set ? std::optional{std::string_view{""}} : std::nullopt});
  for (const RowChange& row : rows)
    visit(RedoChange{Family::views, keys::put_row(key.clear(), row.view, row.key, shard).view(),
                     row.value});
}

}  // namespace

Journal::Journal(Store& store, JournalOptions options)
    : store_(store),
      options_(std::move(options)),
      tails_(options_.shard_count),
      ends_(std::make_unique<std::atomic<Offset>[]>(options_.shard_count)),
      dropped_(std::make_unique<std::atomic<bool>[]>(options_.shard_count)),
      waiting_(std::make_unique<Waiting>(options_.shard_count)),
      versions_(std::make_unique<VersionCache>(options_.version_cache_entries)) {}

Journal::~Journal() = default;

std::vector<std::expected<Appended, StorageError>> Journal::write(std::span<const Append> appends) {
  Turn turn = prepare(appends);
  if (!log(turn)) return give_up(std::move(turn));
  return apply(std::move(turn));
}

std::vector<std::expected<Appended, StorageError>> Journal::give_up(Turn&& turn) {
  for (auto& outcome : turn.outcomes_)
    if (outcome) outcome = std::unexpected(StorageError::unavailable);
  return std::move(turn.outcomes_);
}

CommitStamp Journal::known_stamp() const {
  return std::max(newest_stamp_.load(), observed_stamp_.load());
}

void Journal::observe_stamp(CommitStamp stamp) const {
  CommitStamp known = observed_stamp_.load();
  while (known < stamp && !observed_stamp_.compare_exchange_weak(known, stamp)) continue;
}

Journal::Turn Journal::prepare(std::span<const Append> appends) {
  Turn turn;
  auto& results = turn.outcomes_;
  results.assign(appends.size(), std::unexpected(StorageError::unavailable));
  turn.entry_of_.assign(appends.size(), Turn::no_entry);
  if (failed_) return turn;

  raised_.clear();  // points into appends
  std::vector<std::size_t> accepted;
  accepted.reserve(appends.size());
  for (std::size_t i = 0; i < appends.size(); ++i) {
    if (const Refusal refusal = check(appends[i]))
      results[i] = std::unexpected(*refusal);
    else
      accepted.push_back(i);
  }
  // By shard: one entry each; and so that the feed's order follows from (time, shard, offset) and
  // can be rebuilt.
  std::stable_sort(accepted.begin(), accepted.end(), [&](std::size_t a, std::size_t b) {
    return appends[a].shard < appends[b].shard;
  });

  constexpr std::size_t stream_bytes_usual = 1024;
  ByteWriter changes;
  changes.reserve(raised_.size() * stream_bytes_usual);
  turn.next_seq_ = feed_end_.load() + 1;
  turn.stamp_ = std::max(known_stamp() + 1, options_.clock_us());
  for (auto next = accepted.begin(); next != accepted.end();) {
    const ShardNumber shard = appends[*next].shard;
    const std::size_t before = changes.size();
    const keys::ShardTail& end = end_of(shard);
    const std::size_t first = static_cast<std::size_t>(next - accepted.begin());
    const FeedSeq first_seq = turn.next_seq_;
    keys::ShardTail tail = end;
    for (; next != accepted.end() && appends[*next].shard == shard; ++next) {
      const Append& append = appends[*next];
      results[*next] = put_records(append, tail, turn, changes);
      each_derived(shard, append.reminders, append.rows,
                   [&changes](const RedoChange& change) { put_change(changes, change); });
    }
    if (tail.next > end.next && has_feed())
      turn.newest_ = {turn.next_seq_ - 1, shard, tail.next - 1};
    if (changes.size() == before) continue;
    for (auto in = accepted.begin() + static_cast<std::ptrdiff_t>(first); in != next; ++in)
      turn.entry_of_[*in] = turn.entries_.size();
    turn.first_seqs_.push_back(first_seq);
    end_entry(shard, tail, tail.next - end.next, changes.size(), turn);
  }
  turn.changes_ = changes.take();
  turn.versions_.reserve(raised_.size());
  for (const auto& [place, version] : raised_) turn.versions_.emplace_back(place.id, version);
  return turn;
}

void Journal::end_entry(ShardNumber shard, const keys::ShardTail& tail, Offset records,
                        std::size_t changes_end, Turn& turn) {
  turn.tails_.push_back(tail);
  ++turn.tails_.back().index;
  turn.entries_.push_back({shard, turn.tails_.back().index, tail.epoch});
  turn.kinds_.push_back(LogKind::payload);
  turn.records_.push_back(records);
  turn.ends_.push_back(changes_end);
}

std::vector<LoggedEntry> Journal::logged_entries(const Turn& turn) {
  std::vector<LoggedEntry> entries;
  entries.reserve(turn.entries_.size());
  for (std::size_t i = 0; i < turn.entries_.size(); ++i) {
    const keys::ShardTail& tail = turn.tails_[i];
    const std::size_t begin = i == 0 ? 0 : turn.ends_[i - 1];
    entries.push_back(
        {.shard = turn.entries_[i].shard,
         .kind = turn.kinds_[i],
         .index = tail.index,
         .term = tail.epoch,
         .next = tail.next,
         .records = turn.records_[i],
         .stamp = tail.stamp,
         .last_hash = tail.last_hash,
         .changes = std::string_view{turn.changes_}.substr(begin, turn.ends_[i] - begin)});
  }
  return entries;
}

// The last moment at which a mistake is not yet a fact: dense indexes and offsets, one epoch,
// stamps that rise, and a chain that goes on.
void Journal::check_turn(const Turn& turn) const {
  INVARIANT(turn.tails_.size() == turn.entries_.size());
  for (std::size_t i = 0; i < turn.entries_.size(); ++i) {
    const LogPlace& entry = turn.entries_[i];
    const keys::ShardTail& tail = turn.tails_[i];
    INVARIANT(tail.index == entry.index && tail.epoch == entry.term);
    if (turn.kinds_[i] == LogKind::empty) continue;  // add_epochs() has looked
    const keys::ShardTail& before = end_of(entry.shard);
    INVARIANT(tail.index == before.index + 1 && tail.epoch == before.epoch);
    INVARIANT(before.next + turn.records_[i] == tail.next);
    if (turn.records_[i] == 0) continue;
    INVARIANT(tail.stamp == turn.stamp_ && tail.stamp > before.stamp);
    INVARIANT(tail.last_hash != before.last_hash);
  }
}

std::expected<void, StorageError> Journal::log(Turn& turn) {
  if (failed_) return std::unexpected(StorageError::unavailable);
  if (turn.entries_.empty()) return {};
  INVARIANT(!anything_waits());
  check_turn(turn);
  FeedSeq told = feed_end_.load();
  for (const Offset records : turn.records_) told += records;
  INVARIANT(turn.next_seq_ == 0 || told == turn.next_seq_ - 1);
  turn.record_ = encode_turn(turn.newest_, logged_entries(turn));
  const auto logged = store_.log(turn.record_, turn.newest_);
  if (!logged) {
    failed_ = true;
    versions_->clear();
    return std::unexpected(StorageError::unavailable);
  }
  turn.number_ = *logged;
  return {};
}

std::vector<std::expected<Appended, StorageError>> Journal::apply(Turn&& turn) {
  if (turn.entries_.empty()) return std::move(turn.outcomes_);
  INVARIANT(turn.number_ != 0);
  store_promises();
  is_applying_ = true;
  store_.apply(std::move(turn.record_), turn.number_);
  for (const auto& [stream, version] : turn.versions_) versions_->put(stream, version);
  for (std::size_t i = 0; i < turn.entries_.size(); ++i) {
    const ShardNumber shard = turn.entries_[i].shard;
    if (turn.tails_[i].next > tails_[shard].next) newest_stamp_ = turn.stamp_;
    tails_[shard] = turn.tails_[i];
    ends_[shard].store(turn.tails_[i].next);
  }
  if (turn.next_seq_ != 0) feed_end_.store(turn.next_seq_ - 1);
  is_applying_ = false;
  return std::move(turn.outcomes_);
}

Journal::Refusal Journal::check(const Append& append) {
  // Nobody can own the epoch of a shard that doesn't exist, or one that never began.
  if (!holds(append.shard) || append.epoch != end_of(append.shard).epoch)
    return StorageError::stale_epoch;
  if (!bytes_in(append)) return StorageError::too_large;
  undo_.clear();
  const Refusal refusal = check_streams(append);
  if (refusal)
    for (auto change = undo_.rbegin(); change != undo_.rend(); ++change)
      *change->first = change->second;
  return refusal;
}

// Raises the versions as it goes, so that the rest of this append, and later ones, see them.
Journal::Refusal Journal::check_streams(const Append& append) {
  for (const StreamAppend& stream : append.streams) {
    const StreamPlace place{append.shard, stream.stream,
                            VersionCache::stream_id(append.shard, stream.stream)};
    auto raised = raised_.find(place);
    if (raised == raised_.end()) {
      const auto current = is_current(stream, place);
      if (!current) return StorageError::corrupt;  // whatever the read says: no write has failed
      if (!*current) return StorageError::wrong_version;
      raised = raised_.emplace(place, stream.expected).first;
    } else if (raised->second != stream.expected) {
      return StorageError::wrong_version;
    }
    undo_.emplace_back(&raised->second, raised->second);
    raised->second += stream.records.size();
  }
  return std::nullopt;
}

// Asks the store only about streams that weren't written lately, and never walks: a snapshot is of
// the newest version; and versions are dense, so the expected one is current exactly when it exists
// and the next one doesn't.
std::expected<bool, StorageError> Journal::is_current(const StreamAppend& stream,
                                                      const StreamPlace& place) const {
  if (anything_waits())
    if (const auto version = waiting_version(place.shard, stream.stream))
      return *version == stream.expected;
  if (versions_->find(place.id) == stream.expected) return true;
  if (stream.expected > 0) {
    const auto snapshot = read_snapshot(place.shard, stream.stream);
    if (!snapshot) return std::unexpected(snapshot.error());
    if (*snapshot) return (*snapshot)->version == stream.expected;
  }
  const std::string prefix = keys::stream_prefix(place.shard, stream.stream);
  const auto exists = [&](StreamVersion version) {
    return store_.get(Family::streams, keys::with_version(prefix, version));
  };
  const auto next = exists(stream.expected + 1);
  if (!next) return std::unexpected(next.error());
  if (*next) return false;
  if (stream.expected == 0) return true;
  const auto current = exists(stream.expected);
  if (!current) return std::unexpected(current.error());
  return current->has_value();
}

Appended Journal::put_records(const Append& append, keys::ShardTail& tail, Turn& turn,
                              ByteWriter& changes) {
  INVARIANT(append.epoch == tail.epoch);  // P7, whatever check() was changed to
  const Appended place{tail.next, turn.next_seq_, turn.stamp_};
  ByteWriter key, value;
  for (const StreamAppend& stream : append.streams) {
    if (stream.records.empty()) continue;
    StreamVersion version = stream.expected;
    for (const NewRecord& record : stream.records) {
      const Offset offset = tail.next++;
      put_record(value.clear(), {.shard = append.shard,
                                 .offset = offset,
                                 .epoch = append.epoch,
                                 .version = ++version,
                                 .type = record.type,
                                 .schema = record.schema,
                                 .time = turn.stamp_,
                                 .previous_hash = tail.last_hash,
                                 .stream = stream.stream,
                                 .payload = record.payload});
      tail.last_hash = chain_hash_of(value.view());
      tail.stamp = turn.stamp_;
      keys::put_journal(key.clear(), append.shard, offset);
      put_change(changes, {Family::journal, key.view(), value.view()});
      keys::put_stream(key.clear(), append.shard, stream.stream).u64(version);
      put_change(changes, {Family::streams, key.view(), value.clear().u64(offset).view()});
      ++turn.next_seq_;
    }
    INVARIANT(version == stream.expected + stream.records.size());
    RedoChange snapshot{Family::snapshots, keys::without_version(key.view()), std::nullopt};
    if (stream.state)
      snapshot.value = keys::put_snapshot_value(value.clear(), version, *stream.state).view();
    if (stream.state || stream.expected > 0) put_change(changes, snapshot);
  }
  return place;
}

void Journal::put_derived(ShardNumber shard, std::span<const ReminderChange> reminders,
                          std::span<const RowChange> rows, WriteBatch& batch) {
  each_derived(shard, reminders, rows, [&batch](const RedoChange& change) {
    batch.puts.push_back(
        {change.family, std::string{change.key}, std::optional<std::string>{change.value}});
  });
}

std::expected<Epoch, StorageError> Journal::begin_epoch(ShardNumber shard) {
  const auto epochs = begin_epochs({&shard, 1});
  if (!epochs) return std::unexpected(epochs.error());
  return epochs->front();
}

std::expected<std::vector<Epoch>, StorageError> Journal::begin_epochs(
    std::span<const ShardNumber> shards) {
  for (const ShardNumber shard : shards)
    if (!holds(shard)) return std::unexpected(StorageError::stale_epoch);
  std::map<ShardNumber, LogPlace> ends;
  std::vector<LogPlace> begun;
  std::vector<Epoch> epochs;
  for (const ShardNumber shard : shards) {
    LogPlace& end = ends.try_emplace(shard, log_end(shard)).first->second;
    begun.push_back(end = {shard, end.index + 1, end.term + 1});
    epochs.push_back(end.term);
  }
  Turn turn = prepare_epochs(begun);
  if (const auto logged = log(turn); !logged) return std::unexpected(logged.error());
  apply(std::move(turn));
  return epochs;
}

Journal::Turn Journal::prepare_epochs(std::span<const LogPlace> begun) const {
  Turn turn;
  add_epochs(turn, begun);
  return turn;
}

void Journal::add_epochs(Turn& turn, std::span<const LogPlace> begun) const {
  for (const LogPlace& entry : begun) {
    const auto before =
        std::find_if(turn.entries_.rbegin(), turn.entries_.rend(),
                     [&](const LogPlace& other) { return other.shard == entry.shard; });
    const auto place = static_cast<std::size_t>(turn.entries_.rend() - before);
    keys::ShardTail tail = place > 0 ? turn.tails_[place - 1] : end_before(entry);
    INVARIANT(entry.index > tail.index && entry.term > tail.epoch &&
              entry.term > end_of(entry.shard).epoch);
    tail.index = entry.index;
    tail.epoch = entry.term;
    turn.tails_.push_back(tail);
    turn.entries_.push_back(entry);
    turn.kinds_.push_back(LogKind::empty);
    turn.records_.push_back(0);
    turn.first_seqs_.push_back(0);
    turn.ends_.push_back(turn.changes_.size());
  }
}

}  // namespace usher
