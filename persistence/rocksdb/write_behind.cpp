#include "persistence/rocksdb/write_behind.hpp"

#include <pthread.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include "base/invariant.hpp"
#include "persistence/journal/erasure.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/rocksdb/eraser.hpp"

namespace usher {
namespace {

constexpr int part_changes = 256;               // a fraction of a millisecond
constexpr std::size_t part_bytes = 128 << 10;   // likewise
constexpr std::chrono::seconds flush_delay{5};  // a node that begins has better things to do

// What is looked up by key, or (a stream) by the beginning of its keys. Everything else is scanned.
bool is_filtered(Family family) { return family == Family::journal || family == Family::streams; }

// Sorted changes lie all over their entries, which have waited until no cache has them any more.
void fetch_ahead_of(const RedoChange& change, std::span<const RedoChange> changes) {
  constexpr std::size_t ahead = 8, line_bytes = 64, lines = 3;  // a key, and most values behind it
  const auto place = static_cast<std::size_t>(&change - changes.data()) + ahead;
  if (place >= changes.size()) return;
  const RedoChange& soon = changes[place];
  const std::size_t bytes = soon.key.size() + soon.value.value_or("").size();
  for (std::size_t at = 0; at < std::min(bytes, lines * line_bytes); at += line_bytes)
    __builtin_prefetch(soon.key.data() + at);
}

}  // namespace

bool WaitingKeys::has_any_in(const KeyRange& range) {
  in_order_.insert(newest_.begin(), newest_.end());
  newest_.clear();
  const auto first = in_order_.lower_bound(range.lower);
  return first != in_order_.end() && *first < range.upper;
}

void WaitingKeys::clear() {
  newest_.clear();
  in_order_.clear();
}

const WaitingSnapshots::Value* WaitingSnapshots::find(std::string_view key) {
  for (const auto& [each, value] : newest_) by_key_[each] = value;
  newest_.clear();
  const auto found = by_key_.find(key);
  return found == by_key_.end() ? nullptr : &found->second;
}

void WaitingSnapshots::clear() {
  newest_.clear();
  if (!by_key_.empty()) by_key_.clear();  // that goes through all its buckets
}

WaitingKeys* WriteBehind::Generation::keys_of(Family family) {
  return family == Family::views ? &rows : family == Family::journal ? &records : nullptr;
}

void WriteBehind::Generation::add(std::string entry, RedoNumber done) {
  bytes += entry.size();
  entries.push_back(std::move(entry));
  end.number = done;
  if (const auto newest = read_redo_newest(entries.back())) end.newest = newest;
  derived.push_back(read_redo_changes(entries.back(), changes));
  for (; changes_waiting < changes.size(); ++changes_waiting) {
    const RedoChange& change = changes[changes_waiting];
    if (is_at_hand(change.family)) snapshots.add(change.key, change.value);
    if (is_filtered(change.family)) filter.add(change.family, change.key);
    if (auto* waiting = keys_of(change.family)) waiting->add(change.key);
  }
}

void WriteBehind::Generation::clear() {
  snapshots.clear();
  rows.clear();
  records.clear();
  changes.clear();
  entries.clear();
  derived.clear();
  bytes = changes_waiting = 0;
  filter.clear();
}

WriteBehind::WriteBehind(RocksdbDatabase& database, const RedoEnd& end,
                         const WriteBehindOptions& options)
    : database_(database),
      options_(options),
      collecting_(std::make_unique<Generation>()),
      written_(std::make_unique<Generation>()),
      mark_(end.number) {
  collecting_->end = end;
  written_through_ = end.number;
  writer_ = std::jthread{[this](const std::stop_token& stop) { write_periodically(stop); }};
}

WriteBehind::~WriteBehind() {
  writer_.request_stop();
  writer_.join();
  (void)catch_up();
}

void WriteBehind::add(std::string entries, RedoNumber done) noexcept {
  bool is_too_much = false;
  bool wakes = false;
  {
    const std::lock_guard lock{mutex_};
    Generation& to = *collecting_;
    const std::size_t before = to.changes_waiting;
    has_proposals_ = has_proposals_ || is_conditional(entries);
    to.add(std::move(entries), done);
    database_.frontier.apply(std::span{to.changes}.subspan(before));
    // Under mutex_, so that the cache and the scans show the changes at the same time.
    database_.snapshots->apply(std::span{to.changes}.subspan(before));
    is_too_much = to.changes_waiting >= options_.changes_max || to.bytes >= options_.bytes_max;
    wakes = to.entries.size() == 1 ||
            (before < options_.changes_wanted && to.changes_waiting >= options_.changes_wanted);
  }
  if (is_too_much)
    (void)catch_up();
  else if (wakes)
    wake_.notify_one();
}

WriteBehind::Standstill WriteBehind::catch_up() noexcept {
  std::unique_lock still{writing_};
  if (overlay_) return {std::move(still), give_up()};
  SnapshotCache::Mark cached;
  {
    const std::lock_guard lock{mutex_};
    cached = database_.snapshots->mark();
    if (collecting_->entries.empty()) return {std::move(still), nullptr, cached};
    // The mark that is written tells a start that nothing is left up to it. It never goes back; and
    // while each record is committed by its sync, it goes entry after entry, none left out and none
    // twice.
    INVARIANT(written_->entries.empty());
    INVARIANT(collecting_->end.number >= written_through_);
    INVARIANT(has_proposals_ ||
              collecting_->end.number == written_through_ + collecting_->entries.size());
    written_through_ = collecting_->end.number;
    written_->end = collecting_->end;
    std::swap(collecting_, written_);
    ++generation_;
  }
  if (!write(*written_)) return {std::move(still), give_up()};
  const std::lock_guard lock{mutex_};
  written_->clear();
  return {std::move(still), nullptr, cached};
}

std::optional<std::optional<std::string>> WriteBehind::find_waiting_snapshot(
    std::string_view key) const {
  const std::lock_guard lock{mutex_};
  for (Generation* generation : {collecting_.get(), written_.get()})
    if (const auto* found = generation->snapshots.find(key))
      return std::make_optional(std::optional<std::string>{*found});
  return std::nullopt;
}

bool WriteBehind::anything_waits() const {
  const std::lock_guard lock{mutex_};
  return !collecting_->entries.empty() || !written_->entries.empty();
}

bool WriteBehind::may_change(Family family, std::string_view key) const {
  if (!is_filtered(family)) return anything_waits();
  const std::lock_guard lock{mutex_};
  return collecting_->filter.may_have(family, key) || written_->filter.may_have(family, key);
}

std::optional<std::uint64_t> WriteBehind::generation_without(Family family,
                                                             const KeyRange& range) const {
  const std::lock_guard lock{mutex_};
  for (Generation* generation : {collecting_.get(), written_.get()})
    if (auto* waiting = generation->keys_of(family); !waiting || waiting->has_any_in(range))
      return std::nullopt;
  return generation_;
}

std::uint64_t WriteBehind::generation() const {
  const std::lock_guard lock{mutex_};
  return generation_;
}

WriteBehind::Standstill WriteBehind::catch_up_with(Family family, std::string_view key) noexcept {
  if (is_filtered(family) && !may_change(family, key)) return {};
  return catch_up();
}

// Keeps what was not written, and what came meanwhile, for reading. Under writing_.
std::shared_ptr<const RedoOverlay> WriteBehind::give_up() {
  const std::lock_guard lock{mutex_};
  if (overlay_ && collecting_->entries.empty()) return overlay_;
  std::vector<std::string>& entries = written_->entries;
  std::move(collecting_->entries.begin(), collecting_->entries.end(), std::back_inserter(entries));
  collecting_->entries.clear();  // what points into them stays: the overlay has all of it
  overlay_ = std::make_shared<const RedoOverlay>(entries);
  return overlay_;
}

std::size_t WriteBehind::waiting() const {
  const std::lock_guard lock{mutex_};
  return collecting_->changes_waiting + written_->changes_waiting;
}

bool WriteBehind::write(Generation& generation) {
  if (database_.first_failure->happened()) return false;
  keep_newest(generation.changes);

  rocksdb::WriteBatch batch;
  rocksdb::Status status = database_.segments.prepare();
  std::string_view stream;  // of the change before
  for (std::span<const RedoChange> left = generation.changes; !left.empty() && status.ok();) {
    const RedoChange& change = left.front();
    fetch_ahead_of(change, generation.changes);
    // A stream's entries are seen together: who reads it may do so at any moment.
    const bool goes_on =
        change.family == Family::streams && keys::without_version(change.key) == stream;
    // Where shards end, what the feed has and the mark are one part: a start goes by all of them.
    const bool is_last = change.family == Family::meta || change.family == Family::feed;
    const bool is_full = batch.Count() >= part_changes || batch.GetDataSize() >= part_bytes;
    if (is_full && !goes_on && !is_last) write_part(batch, status);
    if (change.family == Family::streams) stream = keys::without_version(change.key);
    if (status.ok()) status = database_.segments.add(left, batch);
  }
  std::vector<std::string> erasures;
  for (const RedoChange& change : generation.changes) {
    if (change.family != Family::journal) break;  // that family sorts first
    if (is_erasing(change.value.value_or(""))) erasures.push_back(erasure_marker(change.key));
  }
  for (const std::string& marker : erasures)
    if (status.ok()) status = batch.Put(database_.family(Family::meta), marker, "");
  for (RedoNumber number = mark_ + 1; number <= generation.end.number && status.ok(); ++number)
    status = batch.SingleDelete(database_.redo, redo_key(number));
  if (status.ok()) status = batch.Put(database_.redo, redo_key(0), encode_redo_end(generation.end));
  write_part(batch, status);
  if (!status.ok()) {
    database_.first_failure->set(status.ToString());
    return false;
  }
  mark_ = generation.end.number;
  database_.gaps.written(generation.changes);
  if (!erasures.empty() && on_erasure_) on_erasure_();
  return true;
}

void WriteBehind::on_erasure(std::function<void()> notify) {
  const std::lock_guard still{writing_};
  on_erasure_ = std::move(notify);
}

void WriteBehind::write_part(rocksdb::WriteBatch& batch, rocksdb::Status& status) {
  rocksdb::WriteOptions options;
  options.disableWAL = true;  // the redo log has it, until it is flushed
  if (status.ok()) status = database_.db->Write(options, &batch);
  database_.pace->wrote(batch.GetDataSize());
  batch.Clear();
}

void WriteBehind::flush_soon() {
  const std::lock_guard lock{mutex_};
  flush_due_ = std::chrono::steady_clock::now() + flush_delay;
}

void WriteBehind::write_periodically(const std::stop_token& stop) {
  ::pthread_setname_np(::pthread_self(), "write-behind");
  std::unique_lock lock{mutex_};
  while (!stop.stop_requested()) {
    wake_.wait(lock, stop, [&] { return !collecting_->entries.empty(); });
    wake_.wait_for(lock, stop, options_.delay_max,
                   [&] { return collecting_->changes_waiting >= options_.changes_wanted; });
    lock.unlock();
    (void)catch_up();
    lock.lock();
    if (!flush_due_ || std::chrono::steady_clock::now() < *flush_due_) continue;
    flush_due_.reset();
    lock.unlock();
    rocksdb::FlushOptions in_the_background;
    in_the_background.wait = false;
    (void)database_.db->Flush(in_the_background, database_.handles);  // if it fails, all hear of it
    lock.lock();
  }
}

}  // namespace usher
