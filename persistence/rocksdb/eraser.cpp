#include "persistence/rocksdb/eraser.hpp"

#include <pthread.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <chrono>
#include <memory>

#include "persistence/journal/erasure.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/rocksdb/rocksdb_database.hpp"
#include "persistence/rocksdb/segment_codec.hpp"
#include "persistence/rocksdb/write_behind.hpp"

namespace usher {
namespace erasing {
namespace {

// Erasures within this time are emptied together.
constexpr std::chrono::milliseconds delay{500};
// After a pass the eraser rests this many times as long, which bounds its share of the disk.
constexpr int rest_factor = 9;
constexpr std::chrono::milliseconds reader_pause{20};
constexpr int reader_pauses_max = 50;
// The value of a marker that only waits for the rewrite.
constexpr const char* emptied = "emptied";

using Iterator = std::unique_ptr<rocksdb::Iterator>;

// `reach` gives the greatest key under which the value of a key may be stored.
Sweeper::Tables tables_with(std::vector<std::string> keys, std::string (*reach)(std::string_view)) {
  std::sort(keys.begin(), keys.end());
  return [keys = std::move(keys), reach](const std::string& first, const std::string& last) {
    const auto behind = std::upper_bound(keys.begin(), keys.end(), last);
    return behind != keys.begin() && reach(*std::prev(behind)) >= first;
  };
}

std::string own_key(std::string_view key) { return std::string{key}; }

}  // namespace
}  // namespace erasing

std::string erasure_marker(std::string_view record_key) {
  return ByteWriter{}.u16(keys::no_shard).raw("erasure").raw(record_key).take();
}

Eraser::Eraser(RocksdbDatabase& database, WriteBehind& behind,
               std::chrono::milliseconds rewrite_delay)
    : database_(database), behind_(behind) {
  // What a start finds is not delayed again, or repeated crashes would postpone it for ever. Some
  // markers may still be on their way from the redo log.
  const bool is_recovering = behind_.anything_waits();
  behind_.on_erasure([this, rewrite_delay] { wake(rewrite_delay); });
  if (is_recovering || !pending().empty()) wake({});
}

Eraser::~Eraser() {
  static_cast<void>(behind_.catch_up());
  behind_.on_erasure({});
  if (!thread_.request_stop()) return;
  thread_.join();
  static_cast<void>(erase_pending());
}

void Eraser::wake(std::chrono::milliseconds rewrite_delay) {
  const std::lock_guard lock{mutex_};
  has_new_ = true;
  rewrite_at_ =
      std::min(rewrite_at_.value_or(Clock::time_point::max()), Clock::now() + rewrite_delay);
  if (!thread_.joinable())
    thread_ = std::jthread{[this](const std::stop_token& stop) { run(stop); }};
  woken_.notify_one();
}

void Eraser::run(const std::stop_token& stop) {
  ::pthread_setname_np(::pthread_self(), "eraser");
  std::unique_lock lock{mutex_};
  for (Clock::time_point rested;
       woken_.wait(lock, stop, [this] { return rewrite_at_.has_value(); });) {
    const auto due = std::max(rested, rewrite_at_.value());
    woken_.wait_until(lock, stop, due, [this] { return has_new_; });
    woken_.wait_for(lock, stop, erasing::delay, [] { return false; });
    if (stop.stop_requested() || database_.first_failure->happened()) return;
    has_new_ = false;
    const auto began = Clock::now();
    if (began < due) {
      lock.unlock();
      empty_new();
      lock.lock();
      continue;
    }
    rewrite_at_.reset();
    lock.unlock();
    const bool is_done = erase_pending();
    rested = Clock::now() + erasing::rest_factor * (Clock::now() - began);
    lock.lock();
    if (!is_done) rewrite_at_ = due;
  }
}

void Eraser::empty_new() {
  const std::lock_guard one_at_a_time{pass_};
  std::vector<std::string> records;
  rocksdb::WriteBatch markers;
  for (const Pending& each : pending(/*only_new=*/true)) {
    if (each.record) empty_records(*each.record, records);
    succeeded(markers.Put(database_.family(Family::meta), each.marker, erasing::emptied));
  }
  succeeded(database_.write_unlogged(markers));
}

bool Eraser::erase_pending() {
  const std::lock_guard one_at_a_time{pass_};
  // The markers are read outside the standstill, because a batch can have many.
  static_cast<void>(behind_.catch_up());
  const std::vector<Pending> erasures = pending();
  if (erasures.empty()) return true;
  std::vector<std::string> records, snapshots;
  rocksdb::WriteBatch markers_again, markers_gone;
  for (const Pending& each : erasures) {
    succeeded(markers_again.Put(database_.family(Family::meta), each.marker, ""));
    if (!each.record) continue;
    empty_records(*each.record, records);
    snapshots.push_back(keys::snapshot(each.record->shard, each.record->stream));
  }
  // RocksDB deletes old write-ahead logs only with a flush that has something to write.
  if (is_in_redo_log(erasures) || !succeeded(database_.write_unlogged(markers_again)) ||
      !outlast_readers() || !succeeded(database_.flush()))
    return false;
  Sweeper& sweeper = *database_.sweeper;
  if (!sweeper.rewrite(database_.family(Family::journal),
                       erasing::tables_with(records, bound_for_segments)) ||
      !sweeper.rewrite(database_.family(Family::snapshots),
                       erasing::tables_with(snapshots, erasing::own_key)) ||
      !sweeper.rewrite(database_.redo, [](const auto&, const auto&) { return true; }))
    return false;
  // A repeated snapshot transfer may have written the records again meanwhile.
  for (const Pending& each : erasures) {
    if (each.record && empty_records(*each.record, records)) return false;
    succeeded(markers_gone.Delete(database_.family(Family::meta), each.marker));
  }
  return succeeded(database_.write_unlogged(markers_gone));
}

std::vector<Eraser::Pending> Eraser::pending(bool only_new) const {
  const std::string prefix = erasure_marker("");
  std::vector<Pending> found;
  const erasing::Iterator at{database_.db->NewIterator({}, database_.family(Family::meta))};
  for (at->Seek(prefix); at->Valid() && at->key().starts_with(prefix); at->Next()) {
    if (only_new && at->value() == erasing::emptied) continue;
    Pending& each = found.emplace_back(Pending{at->key().ToString(), {}});
    const std::string key = each.marker.substr(prefix.size());
    rocksdb::PinnableSlice bytes;
    if (!get_record(database_, {}, key, bytes).ok()) continue;
    ByteReader place{key};
    const ShardNumber shard = place.u16();
    if (auto record = decode_record(bytes.ToStringView(), shard, place.u64()))
      each.record = *std::move(record);
  }
  return found;
}

bool Eraser::empty_records(const Record& erasing, std::vector<std::string>& keys) {
  auto* const journal = database_.family(Family::journal);
  const std::string stream = keys::stream_prefix(erasing.shard, erasing.stream);
  const std::string end = keys::with_version(stream, erasing.version);
  const auto still = behind_.catch_up();  // the purger must not drop the shard in between
  rocksdb::WriteBatch batch;
  const erasing::Iterator at{database_.db->NewIterator({}, database_.family(Family::streams))};
  for (at->Seek(stream); at->Valid() && at->key().compare(end) < 0; at->Next()) {
    const auto offset = keys::read_stream_value(at->value().ToStringView());
    if (!offset) continue;
    const std::string key = keys::journal(erasing.shard, *offset);
    rocksdb::PinnableSlice bytes;
    // Other readers report damage, and an unreadable record must not stop the node.
    if (!get_record(database_, {}, key, bytes).ok()) continue;
    if (is_erasable(bytes.ToStringView())) keys.push_back(key);
    const auto empty = erased(bytes.ToStringView());
    if (empty && succeeded(database_.segments.take_apart(key)))
      succeeded(batch.Put(journal, key, *empty));
  }
  return batch.Count() > 0 && succeeded(database_.write_unlogged(batch));
}

// A redo record stays while any of its entries waits for a quorum.
bool Eraser::is_in_redo_log(const std::vector<Pending>& erasures) const {
  const erasing::Iterator at{database_.db->NewIterator({}, database_.redo)};
  for (at->SeekToFirst(); at->Valid(); at->Next())
    for (const Pending& each : erasures)
      if (each.record && at->value().ToStringView().contains(each.record->stream)) return true;
  return !at->status().ok();
}

// A compaction keeps every version that an open RocksDB snapshot can see.
bool Eraser::outlast_readers() const {
  const std::uint64_t written = database_.db->GetLatestSequenceNumber();
  for (int pauses = 0; pauses < erasing::reader_pauses_max; ++pauses) {
    std::uint64_t oldest = 0;  // stays 0 without a snapshot
    database_.db->GetIntProperty(rocksdb::DB::Properties::kOldestSnapshotSequence, &oldest);
    if (oldest == 0 || oldest >= written) return true;
    std::this_thread::sleep_for(erasing::reader_pause);
  }
  return false;
}

bool Eraser::succeeded(const rocksdb::Status& status) {
  if (!status.ok()) database_.first_failure->set("can't erase a record: " + status.ToString());
  return status.ok();
}

}  // namespace usher
