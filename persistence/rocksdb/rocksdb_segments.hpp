// Stores neighbouring records as one value (segment_codec.hpp), because an insert into a memtable
// costs about the same whatever its size. Above this file every record has its own key.
//
// A store holds single records and segments side by side, so nothing is ever converted. A record
// is never in both forms: before one that exists is changed, its segment is taken apart.
#pragma once

#include <rocksdb/db.h>

#include <atomic>
#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>

#include "persistence/journal.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {

struct RocksdbDatabase;

// Like DB::Get on the family `journal`.
[[nodiscard]] rocksdb::Status get_record(const RocksdbDatabase& database,
                                         const rocksdb::ReadOptions& options, std::string_view key,
                                         rocksdb::PinnableSlice& record);

// The records in `range`. `stored` is a scan of the family `journal` over stored_range_of(range).
[[nodiscard]] std::unique_ptr<Cursor> records_in(std::unique_ptr<Cursor> stored, KeyRange range);
[[nodiscard]] KeyRange stored_range_of(KeyRange range);

// Except for allow(), it must be used under WriteBehind's lock (WriteBehind::Standstill).
class SegmentWriter {
 public:
  explicit SegmentWriter(RocksdbDatabase& database) : database_(database) {}

  void allow() { is_allowed_.store(true, std::memory_order_relaxed); }

  // Call it before the changes of a generation. It raises the stored format once that is allowed.
  [[nodiscard]] rocksdb::Status prepare();
  // Takes changes off the front of `changes`, which are sorted, and adds them as one entry.
  [[nodiscard]] rocksdb::Status add(std::span<const RedoChange>& changes,
                                    rocksdb::WriteBatch& batch);
  // Gives the record and the others of its segment their own keys, in one write.
  [[nodiscard]] rocksdb::Status take_apart(std::string_view record_key);
  // The shard's records have been deleted.
  void forget(ShardNumber shard) { last_stored_.erase(shard); }

 private:
  [[nodiscard]] rocksdb::Status find_last_records();
  [[nodiscard]] rocksdb::Status add_records(std::span<const RedoChange>& changes,
                                            rocksdb::WriteBatch& batch);

  RocksdbDatabase& database_;
  std::atomic<bool> is_allowed_{false};
  bool has_read_format_ = false;
  bool has_segments_ = false;                            // by the stored format
  std::unordered_map<ShardNumber, Offset> last_stored_;  // at least; valid with has_segments_
};

}  // namespace usher
