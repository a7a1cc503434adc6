#include "persistence/rocksdb/rocksdb_bulk.hpp"

#include <pthread.h>

#include "persistence/rocksdb/rocksdb_database.hpp"

namespace usher {

BulkLoad::BulkLoad(RocksdbDatabase& database, const RocksdbOptions& options)
    : database_(database), options_(options) {}

void BulkLoad::came(std::size_t bytes) {
  if (options_.bulk_wal_bytes_max <= options_.wal_bytes_max) return;
  const auto now = std::chrono::steady_clock::now();
  const std::lock_guard lock{mutex_};
  const std::size_t before = now < ends_ ? bytes_ : 0;
  bytes_ = before + bytes;
  ends_ = now + options_.bulk_pause_max;
  if (bytes_ < options_.wal_bytes_max || before >= options_.wal_bytes_max) return;
  if (!resizer_.joinable())
    resizer_ = std::jthread{[this](const std::stop_token& stop) { resize_by_load(stop); }};
  wake_.notify_one();
}

// RocksDB syncs some files for each change of its options, which no turn should wait for.
void BulkLoad::resize_by_load(const std::stop_token& stop) {
  ::pthread_setname_np(::pthread_self(), "bulk-load");
  const auto is_on = [this] {
    return bytes_ >= options_.wal_bytes_max && std::chrono::steady_clock::now() < ends_;
  };
  std::unique_lock lock{mutex_};
  while (wake_.wait(lock, stop, is_on)) {
    lock.unlock();
    database_.resize(options_, Load::bulk);
    lock.lock();
    while (is_on() && !stop.stop_requested()) {
      const auto until = ends_;
      wake_.wait_until(lock, stop, until, [] { return false; });
    }
    if (stop.stop_requested()) return;
    lock.unlock();
    database_.resize(options_, Load::usual);
    lock.lock();
  }
}

}  // namespace usher
