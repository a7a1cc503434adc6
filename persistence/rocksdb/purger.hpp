// Deletes the data of dropped shards in the background and returns their disk space.
//
// Its writes bypass the redo log. They follow the tombstone and its redo mark into the memtables,
// and all families are flushed atomically, so no crash keeps a deletion without its tombstone. An
// interrupted purge runs again after the next start.
#pragma once

#include <condition_variable>
#include <mutex>
#include <set>
#include <stop_token>
#include <thread>

#include "persistence/journal.hpp"

namespace rocksdb {
class Status;
}  // namespace rocksdb

namespace usher {

struct RocksdbDatabase;
class WriteBehind;

class Purger {
 public:
  // Both outlive it. A failure goes to the database's first_failure.
  Purger(RocksdbDatabase& database, WriteBehind& behind) : database_(database), behind_(behind) {}
  ~Purger();
  Purger(const Purger&) = delete;
  Purger& operator=(const Purger&) = delete;

  void add(ShardNumber shard);
  [[nodiscard]] bool has(ShardNumber shard) const;

 private:
  void run(const std::stop_token& stop);
  // These return false after a failure or a stop request.
  bool purge(const ShardSet& shards, const std::stop_token& stop);
  bool delete_ranges(const ShardSet& shards);
  bool delete_rows(const ShardSet& shards, const std::stop_token& stop);
  bool succeeded(const rocksdb::Status& status);

  RocksdbDatabase& database_;
  WriteBehind& behind_;
  mutable std::mutex mutex_;  // guards pending_
  std::condition_variable_any wake_;
  std::set<ShardNumber> pending_;
  std::jthread thread_;  // started by the first add(); last, as it uses everything above
};

}  // namespace usher
