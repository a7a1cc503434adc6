// Proposing: entries that are durable before they are known to be committed.
#include "persistence/journal/journal_waiting.hpp"

#include <algorithm>
#include <tuple>

#include "base/invariant.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/journal/version_cache.hpp"
#include "persistence/wal/redo_start.hpp"

namespace usher {
namespace {

// Of each record among the changes, in order: its stream, and the version that it brings that to.
template <class Visit>
void each_version(const std::vector<RedoChange>& changes, Visit visit) {
  for (const RedoChange& change : changes) {
    if (change.family != Family::streams) continue;
    const auto key = keys::read_stream_key(change.key);
    INVARIANT(key.has_value());  // we made it
    visit(key->stream, key->version);
  }
}

}  // namespace

// ---- a shard's

void Journal::Waiting::Shard::drop_last() {
  if (indexed_ == entries_.size()) {
    --indexed_;
    each_version(read_entry_changes(entries_.back().logged.changes), [&](auto stream, auto) {
      const auto found = versions_.find(stream);
      found->second.pop_back();
      if (found->second.empty()) versions_.erase(found);
    });
  }
  --entries_.back().turn->left;
  entries_.pop_back();
}

Journal::Waiting::Entry Journal::Waiting::Shard::take_first() {
  Entry entry = std::move(entries_.front());
  entries_.pop_front();
  if (indexed_ > 0) {
    --indexed_;
    each_version(read_entry_changes(entry.logged.changes), [&](auto stream, auto) {
      const auto found = versions_.find(stream);
      found->second.erase(found->second.begin());
      if (found->second.empty()) versions_.erase(found);
    });
  }
  --entry.turn->left;
  return entry;
}

std::optional<StreamVersion> Journal::Waiting::Shard::version_of(std::string_view stream) {
  for (; indexed_ < entries_.size(); ++indexed_)
    each_version(read_entry_changes(entries_[indexed_].logged.changes),
                 [&](auto name, auto version) { versions_[std::string{name}].push_back(version); });
  const auto found = versions_.find(stream);
  return found == versions_.end() ? std::nullopt : std::optional{found->second.back()};
}

std::vector<Journal::Waiting::Entry> Journal::Waiting::take(std::span<const LogPlace> committed) {
  std::vector<Entry> taken;
  taken.reserve(committed.size());
  for (const LogPlace& place : committed) {
    Shard& shard = shards[place.shard];
    while (!shard.entries().empty() && shard.entries().front().logged.index <= place.index)
      taken.push_back(shard.take_first());
  }
  std::ranges::sort(taken, {}, [](const Entry& entry) {
    return std::tuple{entry.turn->number, entry.logged.shard, entry.logged.index};
  });
  return taken;
}

RedoNumber Journal::Waiting::forget_done() {
  while (!turns.empty() && turns.front()->left == 0) turns.pop_front();
  return turns.empty() ? last : turns.front()->number - 1;
}

std::vector<LoggedPromise> Journal::Waiting::take_promised() {
  std::vector<LoggedPromise> taken;
  taken.reserve(promised.size());
  for (const ShardNumber shard : promised) taken.push_back(promises[shard]);
  promised.clear();
  return taken;
}

// ---- where logs end

bool Journal::anything_waits() const { return !waiting_->turns.empty(); }

const keys::ShardTail& Journal::end_of(ShardNumber shard) const {
  const auto& entries = waiting_->shards[shard].entries();
  return entries.empty() ? tails_[shard] : entries.back().tail;
}

// What is applied is never replaced.
const keys::ShardTail& Journal::end_before(const LogPlace& entry) const {
  const auto& entries = waiting_->shards[entry.shard].entries();
  INVARIANT(entry.index > tails_[entry.shard].index &&
            entry.index <= end_of(entry.shard).index + 1);
  const std::size_t before = entry.index - tails_[entry.shard].index - 1;
  return before == 0 ? tails_[entry.shard] : entries[before - 1].tail;
}

LogPlace Journal::log_end(ShardNumber shard) const {
  return {shard, end_of(shard).index, end_of(shard).epoch};
}

LogPlace Journal::applied_end(ShardNumber shard) const {
  return {shard, tails_[shard].index, tails_[shard].epoch};
}

const keys::ShardTail& Journal::applied_tail(ShardNumber shard) const { return tails_[shard]; }

std::vector<LoggedEntry> Journal::waiting(ShardNumber shard) const {
  std::vector<LoggedEntry> entries;
  for (const auto& entry : waiting_->shards[shard].entries()) entries.push_back(entry.logged);
  return entries;
}

Journal::LogImage Journal::log_image(ShardNumber shard) const {
  const std::lock_guard lock{waiting_->mutex};
  LogImage image{tails_[shard], tails_[shard], {}};
  for (const auto& entry : waiting_->shards[shard].entries()) {
    if (entry.logged.kind == LogKind::copied) break;  // it carries only its last records
    for (const RedoChange& change : read_entry_changes(entry.logged.changes))
      if (change.family == Family::journal) image.pending.emplace_back(*change.value);
    image.logged = entry.tail;
  }
  return image;
}

LoggedPromise Journal::promise(ShardNumber shard) const {
  LoggedPromise promise = waiting_->promises[shard];
  promise.shard = shard;
  return promise;
}

std::optional<StreamVersion> Journal::waiting_version(ShardNumber shard,
                                                      std::string_view stream) const {
  return waiting_->shards[shard].version_of(stream);
}

// ---- a turn on its way

Appended Journal::Turn::within_entry(std::size_t append) const {
  Appended appended = *outcomes_[append];
  appended.first_seq -= first_seqs_[entry_of_[append]];
  return appended;
}

void Journal::take_out(Turn& turn, ShardNumber shard, StorageError why) {
  const auto found = std::find_if(turn.entries_.begin(), turn.entries_.end(),
                                  [&](const LogPlace& entry) { return entry.shard == shard; });
  INVARIANT(found != turn.entries_.end());
  const auto place = static_cast<std::size_t>(found - turn.entries_.begin());
  const auto at = static_cast<std::ptrdiff_t>(place);
  for (std::size_t append = 0; append < turn.outcomes_.size(); ++append) {
    std::size_t& entry = turn.entry_of_[append];
    if (entry == Turn::no_entry || entry < place) continue;
    if (entry > place) {
      --entry;
      continue;
    }
    entry = Turn::no_entry;
    turn.outcomes_[append] = std::unexpected(why);
  }
  const std::size_t first = place == 0 ? 0 : turn.ends_[place - 1];
  const std::size_t count = turn.ends_[place] - first;
  turn.changes_.erase(first, count);
  for (std::size_t behind = place; behind < turn.ends_.size(); ++behind)
    turn.ends_[behind] -= count;
  turn.entries_.erase(turn.entries_.begin() + at);
  turn.kinds_.erase(turn.kinds_.begin() + at);
  turn.records_.erase(turn.records_.begin() + at);
  turn.ends_.erase(turn.ends_.begin() + at);
  turn.tails_.erase(turn.tails_.begin() + at);
  turn.first_seqs_.erase(turn.first_seqs_.begin() + at);
}

std::vector<std::string> Journal::encode(const Turn& turn) const {
  check_turn(turn);
  std::vector<std::string> encoded;
  encoded.reserve(turn.entries_.size());
  for (const LoggedEntry& entry : logged_entries(turn)) encoded.push_back(encode_entry(entry));
  return encoded;
}

std::expected<RedoNumber, StorageError> Journal::sync(const std::string& record) const {
  return store_.log(record, std::nullopt);
}

void Journal::lose() {
  failed_ = true;
  versions_->clear();
}

// The last moment at which a mistake is not yet a fact, whoever has made the entry: replicas that
// differ must not go on.
void Journal::check_kept(const LoggedEntry& entry) const {
  const keys::ShardTail& before = end_of(entry.shard);
  INVARIANT(holds(entry.shard));
  const bool is_copy = entry.kind == LogKind::copied;
  INVARIANT(is_copy ? entry.since == before.index : entry.index == before.index + 1);
  INVARIANT(entry.term >= before.epoch && entry.next == before.next + entry.records);
  INVARIANT(entry.records > 0 ? entry.stamp > before.stamp && entry.last_hash != before.last_hash
                              : entry.last_hash == before.last_hash);
}

RedoNumber Journal::holding_up() const {
  const auto& turns = waiting_->turns;
  return turns.empty() || turns.front()->number == waiting_->last ? 0 : turns.front()->number;
}

std::string Journal::waiting_again() const {
  std::vector<LoggedEntry> entries;
  for (const Waiting::Shard& shard : waiting_->shards)
    for (const Waiting::Entry& entry : shard.entries()) entries.push_back(entry.logged);
  return encode_committed(std::nullopt, entries, {});
}

// Before the log forgets the records that have them.
void Journal::store_promises() {
  if (const auto promised = waiting_->take_promised(); !promised.empty())
    store_.apply(encode_committed(std::nullopt, {}, promised), waiting_->forget_done());
}

void Journal::keep(RedoNumber number, std::string record, bool is_again) {
  if (const auto part = copied_part_in(record)) {
    INVARIANT(holds(part->shard));
    store_promises();
    waiting_->last = number;
    const RedoNumber done = waiting_->forget_done();
    // Else it is of no use any more: a start passes over it, too (redo_start.cpp).
    if (tails_[part->shard].index == part->since) store_.apply(std::move(record), done);
    return;
  }
  const std::lock_guard lock{waiting_->mutex};
  const auto turn = std::make_shared<Waiting::Turn>(Waiting::Turn{number, std::move(record), 0});
  for (const LoggedPromise& promise : read_logged_promises(turn->record)) {
    INVARIANT(holds(promise.shard));
    waiting_->promises[promise.shard] = promise;
    auto& promised = waiting_->promised;
    if (std::find(promised.begin(), promised.end(), promise.shard) == promised.end())
      promised.push_back(promise.shard);
  }
  for (const LoggedEntry& logged : read_logged_entries(turn->record)) {
    if (is_again && logged.index <= tails_[logged.shard].index) continue;  // during the sync
    Waiting::Shard& shard = waiting_->shards[logged.shard];
    const LogIndex first = logged.kind == LogKind::copied ? logged.since + 1 : logged.index;
    while (!shard.entries().empty() && shard.entries().back().logged.index >= first)
      shard.drop_last();
    check_kept(logged);
    ++turn->left;
    shard.push(
        {turn, logged, {logged.next, logged.term, logged.stamp, logged.last_hash, logged.index}});
    newest_stamp_ = std::max(newest_stamp_.load(), logged.stamp);
  }
  waiting_->turns.push_back(turn);
  waiting_->last = number;
  (void)waiting_->forget_done();
}

namespace {

// How many of an entry's records are not among its changes: the first ones of a copy may have come
// ahead.
Offset records_ahead(const LoggedEntry& entry, const std::vector<RedoChange>& changes) {
  if (entry.kind != LogKind::copied) return 0;
  return entry.records -
         static_cast<Offset>(std::ranges::count(changes, Family::journal, &RedoChange::family));
}

// The records among an entry's changes, as they are in the feed; its first one is there at `seq`.
void feed_of(const LoggedEntry& entry, const std::vector<RedoChange>& changes, FeedSeq seq,
             std::vector<FeedRecord>& feed) {
  const Offset ahead = records_ahead(entry, changes);
  Offset offset = entry.next - entry.records + ahead;
  seq += ahead;
  for (const RedoChange& change : changes) {
    if (change.family != Family::journal) continue;
    auto record = decode_record(*change.value, entry.shard, offset++);
    INVARIANT(record.has_value());
    feed.push_back({seq++, *std::move(record)});
  }
  INVARIANT(offset == entry.next);
}

}  // namespace

std::vector<AppliedEntry> Journal::apply(std::span<const LogPlace> committed,
                                         std::vector<FeedRecord>* feed) {
  const std::lock_guard lock{waiting_->mutex};
  const std::vector<Waiting::Entry> taken = waiting_->take(committed);
  std::vector<AppliedEntry> applied;
  std::vector<LoggedEntry> logged;
  applied.reserve(taken.size());
  logged.reserve(taken.size());
  if (feed) feed->reserve(feed->size() + 2 * taken.size());  // an event and a birth
  // Each record is a batch of the feed, so that within one its order stays that of the shards.
  for (auto first = taken.begin(), next = first; first != taken.end(); first = next) {
    const RedoNumber number = first->turn->number;
    std::optional<NewestRecord> newest;
    FeedSeq end = feed_end_.load();
    for (logged.clear(); next != taken.end() && next->turn->number == number; ++next) {
      const LoggedEntry& entry = logged.emplace_back(next->logged);
      applied.push_back(
          {{entry.shard, entry.index, entry.term}, end + 1, entry.kind == LogKind::copied});
      const auto changes = read_entry_changes(entry.changes);
      if (feed) feed_of(entry, changes, end + 1, *feed);
      // Whose versions the parts have raised, nobody has noted.
      if (records_ahead(entry, changes) > 0) versions_->clear();
      each_version(changes, [&](auto stream, auto version) {
        versions_->put(VersionCache::stream_id(entry.shard, stream), version);
      });
      end += entry.records;
      if (entry.records > 0 && has_feed()) newest = {end, entry.shard, entry.next - 1};
    }
    const RedoNumber done = waiting_->forget_done();
    store_.apply(encode_committed(newest, logged, waiting_->take_promised()),
                 next == taken.end() ? done : std::min(done, number));
    for (const Waiting::Entry& entry : std::span{first, next}) {
      tails_[entry.logged.shard] = entry.tail;
      ends_[entry.logged.shard].store(entry.tail.next);
    }
    feed_end_.store(end);
  }
  return applied;
}

// ---- a start

std::expected<void, std::string> Journal::recover_waiting() {
  auto records = store_.take_waiting();
  // Who had written that was killed too early. Else each start would make it again.
  if (std::ranges::any_of(records, &WaitingRecord::holds_up_batch) && !store_.failure())
    if (!write_before(records, {}, store_))
      return std::unexpected<std::string>("can't write to the store");
  for (WaitingRecord& record : records) keep(record.number, std::move(record.record));
  // The store has all promises, also those of records that wait no longer.
  waiting_->promised.clear();
  for (ShardNumber shard = 0; shard < options_.shard_count; ++shard) {
    if (!holds(shard)) continue;
    const auto stored = store_.get(Family::meta, keys::promise(shard));
    if (!stored) return std::unexpected<std::string>("the Raft hard state can't be read");
    if (!*stored) continue;
    const auto promise = keys::read_promise_value(shard, **stored);
    if (!promise) return std::unexpected<std::string>("the Raft hard state is damaged");
    waiting_->promises[shard] = *promise;
  }
  return {};
}

}  // namespace usher
