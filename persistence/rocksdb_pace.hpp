// Compactions rest as they go. One of them would keep a processor busy for seconds, and on a small
// machine that is half of all that clients have: requests pile up behind it, though there is time
// enough for both if it is taken in small pieces. So it works for a quarter of the time, as long as
// it keeps up with the flushes, and nobody waits for it.
//
// RocksDB's rate limiter counts bytes, which cost one family three times as much as another, lets
// them through by the MiB, and holds up flushes, too. Priorities count only within a container.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/listener.h>
#include <rocksdb/table_properties.h>

#include <atomic>
#include <memory>
#include <mutex>
#include <vector>

namespace usher {

// Any thread.
class CompactionPace final : public rocksdb::EventListener {
 public:
  // With so many tables in a family's first level it is behind; from 20 on RocksDB holds up writes.
  static constexpr int tables_behind = 12;

  // Rests in the compactions of the families that have it. (RocksDB calls those who collect what is
  // to be said of a table with each of its blocks, and holds no lock then.)
  [[nodiscard]] static std::shared_ptr<rocksdb::TablePropertiesCollectorFactory> rests_by(
      std::shared_ptr<const CompactionPace> pace);

  // When the database is open. They must outlive its background work.
  void watch(std::vector<rocksdb::ColumnFamilyHandle*> families);
  void OnFlushCompleted(rocksdb::DB* db, const rocksdb::FlushJobInfo&) override { look_at(*db); }
  void OnCompactionCompleted(rocksdb::DB* db, const rocksdb::CompactionJobInfo&) override {
    look_at(*db);
  }
  // By whoever waits for compactions: one at a time.
  void set_awaited(bool is_awaited) { is_awaited_ = is_awaited; }

  [[nodiscard]] bool may_rest() const { return !is_behind_ && !is_awaited_; }

 private:
  void look_at(rocksdb::DB& db);

  std::mutex mutex_;  // guards the next one, and keeps looks in their order
  std::vector<rocksdb::ColumnFamilyHandle*> families_;
  std::atomic<bool> is_behind_ = false;
  std::atomic<bool> is_awaited_ = false;
};

}  // namespace usher
