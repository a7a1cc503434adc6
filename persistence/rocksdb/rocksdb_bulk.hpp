// A long log while large copies come. A node among others has a short one, so that a shop sells
// again soon when all were killed. But one that joins gets in a minute what the others got in
// hours: in small flushes all of it would be compacted again and again. And nobody waits for the
// start of a node that lacks so much (docs/decisions/0047).
//
// Only for rocksdb_*.cpp.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <mutex>
#include <thread>

#include "persistence/rocksdb/rocksdb_store.hpp"

namespace usher {

struct RocksdbDatabase;

class BulkLoad {
 public:
  // The database must be open with these options, and outlive this.
  BulkLoad(RocksdbDatabase& database, const RocksdbOptions& options);

  // A part of a copy, of so many bytes, is in the log. One thread at a time; waits for nothing.
  void came(std::size_t bytes);

 private:
  void resize_by_load(const std::stop_token& stop);

  RocksdbDatabase& database_;
  const RocksdbOptions options_;
  std::mutex mutex_;                            // guards the next two
  std::size_t bytes_ = 0;                       // of parts, since the last pause between them
  std::chrono::steady_clock::time_point ends_;  // unless another one comes
  std::condition_variable_any wake_;
  std::jthread resizer_;  // from the first large copy on; last: it uses everything above
};

}  // namespace usher
