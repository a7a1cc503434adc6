// Compactions and flushes rest as they go. One of them would keep a processor busy for up to
// seconds, and on a small machine that is half of all that clients have: requests pile up behind
// it, though there is time enough for both if it is taken in small pieces. So it works for a
// quarter of the time, as long as it keeps up with what is written, and nobody waits for it.
//
// RocksDB's rate limiter counts bytes, which cost one family three times as much as another, lets
// them through by the MiB, and does not know who waits. Priorities count only within a container.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/listener.h>
#include <rocksdb/table_properties.h>

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <vector>

namespace usher {

// Any thread.
class TablePace final : public rocksdb::EventListener {
 public:
  // A family is behind when so few further tables in its first level would hold up writes.
  static constexpr int tables_to_spare = 8;

  // While there is one, nothing rests. The pace must outlive it.
  class Awaited {
   public:
    explicit Awaited(TablePace& pace) : pace_(pace) { ++pace_.awaited_by_; }
    ~Awaited() { --pace_.awaited_by_; }
    Awaited(const Awaited&) = delete;
    Awaited& operator=(const Awaited&) = delete;

   private:
    TablePace& pace_;
  };

  // Rests while tables of the families that have it are written. (RocksDB calls those who collect
  // what is to be said of a table with each of its blocks, and holds no lock then.)
  [[nodiscard]] static std::shared_ptr<rocksdb::TablePropertiesCollectorFactory> rests_by(
      std::shared_ptr<const TablePace> pace);

  // When the database is open. They must outlive its background work.
  void watch(std::vector<rocksdb::ColumnFamilyHandle*> families);
  // A flush is behind when so many bytes have gone to the families since it began. At first 0: none
  // rests.
  void let_flushes_lag(std::uint64_t bytes) { flush_lag_max_ = bytes; }
  void wrote(std::uint64_t bytes) { flush_lag_.fetch_add(bytes, std::memory_order_relaxed); }

  void OnFlushBegin(rocksdb::DB*, const rocksdb::FlushJobInfo&) override { flush_lag_ = 0; }
  void OnFlushCompleted(rocksdb::DB* db, const rocksdb::FlushJobInfo&) override { look_at(*db); }
  void OnCompactionCompleted(rocksdb::DB* db, const rocksdb::CompactionJobInfo&) override {
    look_at(*db);
  }

  [[nodiscard]] bool may_compaction_rest() const { return !is_behind_ && awaited_by_ == 0; }
  [[nodiscard]] bool may_flush_rest() const {
    return flush_lag_ < flush_lag_max_ && awaited_by_ == 0;
  }

 private:
  void look_at(rocksdb::DB& db);

  std::mutex mutex_;  // guards the next one, and keeps looks in their order
  std::vector<rocksdb::ColumnFamilyHandle*> families_;
  std::atomic<bool> is_behind_ = false;
  std::atomic<std::uint64_t> flush_lag_ = 0, flush_lag_max_ = 0;  // bytes
  std::atomic<int> awaited_by_ = 0;
};

}  // namespace usher
