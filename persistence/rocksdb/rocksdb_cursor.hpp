// A scan of RocksDB that minds the deletions in its way: it jumps over those that are known
// (gaps.hpp), and tells of those that it had to walk over (sweeper.hpp). Only for rocksdb_*.cpp.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "persistence/rocksdb/rocksdb_database.hpp"

namespace usher {

// One moment of a database, which must outlive it. Any thread.
class RocksdbSnapshot {
 public:
  // `gaps`: of this moment; null: none are known, or learnt.
  RocksdbSnapshot(rocksdb::DB& db, std::shared_ptr<const Gaps::AtMoment> gaps)
      : db_(db), snapshot_(db.GetSnapshot()), gaps_(std::move(gaps)) {}
  ~RocksdbSnapshot() { db_.ReleaseSnapshot(snapshot_); }
  RocksdbSnapshot(const RocksdbSnapshot&) = delete;
  RocksdbSnapshot& operator=(const RocksdbSnapshot&) = delete;

  [[nodiscard]] const rocksdb::Snapshot* get() const { return snapshot_; }
  [[nodiscard]] const Gaps::AtMoment* gaps() const { return gaps_.get(); }

 private:
  rocksdb::DB& db_;
  const rocksdb::Snapshot* const snapshot_;
  const std::shared_ptr<const Gaps::AtMoment> gaps_;
};

class RocksdbCursor final : public Cursor {
 public:
  // So many deletions between two rows are a gap: they take longer than a jump.
  static constexpr std::uint64_t gap_deletions_min = 64;

  // `moment`: shared by several cursors; null: this one. Of the family `journal` it shows what is
  // stored, for records_in().
  RocksdbCursor(std::shared_ptr<RocksdbDatabase> database,
                std::shared_ptr<const RocksdbSnapshot> moment, Family family, KeyRange range,
                Reach reach = Reach::disk);
  ~RocksdbCursor() override;
  // Reads; the view is that of the constructor.
  void start();

  bool valid() const override { return at_->Valid(); }
  std::string_view key() const override { return at_->key().ToStringView(); }
  std::string_view value() const override { return at_->value().ToStringView(); }
  void next() override;
  std::optional<StorageError> error() const override;

 private:
  using Move = void (rocksdb::Iterator::*)();

  [[nodiscard]] bool is_ascending() const { return range_.direction == Direction::ascending; }
  void step(Move move);
  [[nodiscard]] bool jumps();
  void learn_gap();
  [[nodiscard]] Sweeper::Walk walk() const;

  std::shared_ptr<RocksdbDatabase> database_;  // destroyed last, after the snapshot
  std::shared_ptr<const RocksdbSnapshot> moment_;
  Family family_;
  KeyRange range_;
  rocksdb::Slice lower_;  // the iterator points at these two
  rocksdb::Slice upper_;
  std::unique_ptr<rocksdb::Iterator> at_;
  const Gaps::AtMoment* gaps_ = nullptr;  // of the moment; null: they are not minded
  // With gaps: where what is left of the range begins, or if it descends, ends.
  std::string edge_;
  std::uint64_t steps_ = 0;
  std::uint64_t deletions_ = 0;  // that these have passed
};

}  // namespace usher
