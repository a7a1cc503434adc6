#include "persistence/rocksdb/purger.hpp"

#include <pthread.h>
#include <rocksdb/write_batch.h>

#include <chrono>
#include <memory>
#include <string>

#include "persistence/key_layout.hpp"
#include "persistence/rocksdb/rocksdb_database.hpp"
#include "persistence/rocksdb/write_behind.hpp"
#include "persistence/wal/dropped_shards.hpp"

namespace usher {
namespace {

// Shards that are dropped within this time share one pass over the views and one compaction.
constexpr std::chrono::milliseconds purge_delay{250};
constexpr int purge_step_rows = 1'024;

}  // namespace

Purger::~Purger() {
  if (thread_.request_stop()) database_.db->DisableManualCompaction();  // aborts a running one
}

void Purger::add(ShardNumber shard) {
  const std::lock_guard lock{mutex_};
  pending_.insert(shard);
  if (!thread_.joinable())
    thread_ = std::jthread{[this](const std::stop_token& stop) { run(stop); }};
  wake_.notify_one();
}

bool Purger::has(ShardNumber shard) const {
  const std::lock_guard lock{mutex_};
  return pending_.contains(shard);
}

void Purger::run(const std::stop_token& stop) {
  ::pthread_setname_np(::pthread_self(), "purger");
  std::unique_lock lock{mutex_};
  while (wake_.wait(lock, stop, [this] { return !pending_.empty(); })) {
    wake_.wait_for(lock, stop, purge_delay, [] { return false; });
    const ShardSet shards{pending_.begin(), pending_.end()};
    lock.unlock();
    if (stop.stop_requested() || !purge(shards, stop)) return;
    lock.lock();
    for (const ShardNumber shard : shards) pending_.erase(shard);
  }
}

bool Purger::purge(const ShardSet& shards, const std::stop_token& stop) {
  if (!delete_ranges(shards) || !delete_rows(shards, stop) || !succeeded(database_.flush()))
    return false;
  const std::string first = keys::shard_prefix(shards.front());
  const std::string last = keys::behind(keys::shard_prefix(shards.back()));
  for (const Family family : families_by_shard)
    database_.sweeper->compact({family, first, last}, stop);
  for (const Family family : {Family::views, Family::feed})
    database_.sweeper->compact({family, {}, {}}, stop);
  // This node will not hear of later erasures in these shards.
  static_cast<void>(
      database_.sweeper->rewrite(database_.redo, [](const auto&, const auto&) { return true; }));
  if (stop.stop_requested()) return false;
  rocksdb::WriteBatch batch;
  for (const ShardNumber shard : shards)
    succeeded(
        batch.Put(database_.family(Family::meta), keys::tombstone(shard), slice(tombstone_purged)));
  return succeeded(database_.write_unlogged(batch)) && succeeded(database_.flush());
}

bool Purger::delete_ranges(const ShardSet& shards) {
  const auto still = behind_.catch_up();  // also keeps the eraser from writing a record again
  rocksdb::WriteBatch batch;
  succeeded(batch.DeleteRange(database_.family(Family::feed), std::string(1, '\0'), "\xff"));
  for (const ShardNumber shard : shards) {
    // Exactly two bytes long: see hint_bytes in rocksdb_database.cpp.
    const KeyRange range = keys::all_with(keys::shard_prefix(shard));
    for (const Family family : families_by_shard)
      succeeded(batch.DeleteRange(database_.family(family), range.lower, range.upper));
    database_.segments.forget(shard);
    for (const std::string& key : meta_keys_of(shard))
      succeeded(batch.Delete(database_.family(Family::meta), key));
  }
  const bool is_written = succeeded(database_.write_unlogged(batch));
  database_.snapshots->clear();
  return is_written;
}

// Rests as long as each step took, so the sweep uses at most half a core.
bool Purger::delete_rows(const ShardSet& shards, const std::stop_token& stop) {
  auto* const views = database_.family(Family::views);
  rocksdb::ReadOptions options;
  options.fill_cache = false;
  for (std::string next; !stop.stop_requested();) {
    const auto began = std::chrono::steady_clock::now();
    const std::unique_ptr<rocksdb::Iterator> row{database_.db->NewIterator(options, views)};
    rocksdb::WriteBatch batch;
    row->Seek(next);
    for (int seen = 0; row->Valid() && seen < purge_step_rows; row->Next(), ++seen) {
      const auto key = keys::read_row_key(row->key().ToStringView());
      if (key && has_shard(shards, key->shard)) succeeded(batch.Delete(views, row->key()));
    }
    if (!succeeded(row->status()) || !succeeded(database_.write_unlogged(batch))) return false;
    if (!row->Valid()) return true;
    next = row->key().ToString();
    std::this_thread::sleep_for(std::chrono::steady_clock::now() - began);
  }
  return false;
}

bool Purger::succeeded(const rocksdb::Status& status) {
  if (!status.ok())
    database_.first_failure->set("can't delete a dropped shard: " + status.ToString());
  return status.ok();
}

}  // namespace usher
