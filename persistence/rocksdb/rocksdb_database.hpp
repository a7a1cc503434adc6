// One open RocksDB with the families' handles and our settings. Only for rocksdb_*.cpp.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/file_system.h>

#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

#include "persistence/rocksdb/gaps.hpp"
#include "persistence/rocksdb/key_frontier.hpp"
#include "persistence/rocksdb/rocksdb_pace.hpp"
#include "persistence/rocksdb/rocksdb_reads.hpp"
#include "persistence/rocksdb/rocksdb_segments.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "persistence/rocksdb/snapshot_cache.hpp"
#include "persistence/rocksdb/sweeper.hpp"

namespace usher {

inline rocksdb::Slice slice(std::string_view bytes) { return {bytes.data(), bytes.size()}; }

inline rocksdb::ReadTier tier(Reach reach) {
  return reach == Reach::memory ? rocksdb::kBlockCacheTier : rocksdb::kReadAllTier;
}

inline StorageError error_of(const rocksdb::Status& status) {
  if (status.IsIncomplete()) return StorageError::not_in_memory;
  return status.IsCorruption() ? StorageError::corrupt : StorageError::unavailable;
}

// Why writing has stopped: the first reason, whoever finds it (a write, or RocksDB's background).
class FirstFailure {
 public:
  void set(std::string reason) {
    const std::lock_guard lock{mutex_};
    if (!reason_) reason_ = std::move(reason);
  }
  [[nodiscard]] std::optional<std::string> get() const {
    const std::lock_guard lock{mutex_};
    return reason_;
  }
  [[nodiscard]] bool happened() const {
    const std::lock_guard lock{mutex_};
    return reason_.has_value();
  }

 private:
  mutable std::mutex mutex_;
  std::optional<std::string> reason_;
};

// Of readers, and of RocksDB's background. Any thread.
class ReadFailures {
 public:
  void count_if_failed(const rocksdb::Status& read) {
    if (read.ok() || read.IsNotFound() || read.IsIncomplete()) return;
    const std::lock_guard lock{mutex_};
    if (failed_.count++ == 0) failed_.first = read.ToString();
  }
  [[nodiscard]] FailedReads get() const {
    const std::lock_guard lock{mutex_};
    return failed_;
  }

 private:
  mutable std::mutex mutex_;
  FailedReads failed_;
};

// Hands everything on, and knows RocksDB's own lock of its folder. Without that nothing is deleted.
class LockKeeper final : public rocksdb::FileSystemWrapper {
 public:
  using FileSystemWrapper::FileSystemWrapper;
  const char* Name() const override { return "LockKeeper"; }
  rocksdb::IOStatus LockFile(const std::string& name, const rocksdb::IOOptions& options,
                             rocksdb::FileLock** lock, rocksdb::IODebugContext* debug) override {
    const auto locked = FileSystemWrapper::LockFile(name, options, lock, debug);
    if (locked.ok()) lock_ = *lock;
    return locked;
  }
  rocksdb::IOStatus UnlockFile(rocksdb::FileLock* lock, const rocksdb::IOOptions& options,
                               rocksdb::IODebugContext* debug) override {
    lock_ = nullptr;
    return FileSystemWrapper::UnlockFile(lock, options, debug);
  }
  rocksdb::IOStatus DeleteFile(const std::string& name, const rocksdb::IOOptions& options,
                               rocksdb::IODebugContext* debug) override {
    const std::shared_lock deleting{mutex_};
    if (has_let_go_) return rocksdb::IOStatus::OK();  // whoever opens it next does
    return FileSystemWrapper::DeleteFile(name, options, debug);
  }
  // For a database that is not closed. RocksDB can't be told to stop deleting old files, and their
  // names may be somebody else's from now on.
  void let_go() {
    const std::lock_guard nobody_deletes{mutex_};
    has_let_go_ = true;
    if (lock_ != nullptr) (void)UnlockFile(lock_, {}, nullptr);
  }

 private:
  rocksdb::FileLock* lock_ = nullptr;  // by the thread that opens and closes
  std::shared_mutex mutex_;            // guards the next one
  bool has_let_go_ = false;
};

struct RocksdbDatabase {
  RocksdbDatabase() = default;
  ~RocksdbDatabase();
  RocksdbDatabase(const RocksdbDatabase&) = delete;
  RocksdbDatabase& operator=(const RocksdbDatabase&) = delete;

  // Leaves a database that has failed as it is, with its memory, but without threads and locks.
  // RocksDB 7.8 can't be closed then: what it did not get to the end of (no descriptor for a new
  // log, say) it still counts as in use, and an assertion ends the process in the middle of saying
  // why.
  void abandon();
  // Of RocksDB's own, and of the sweeper. Returns when none is left.
  void end_background_work();
  // Of all families, without rests; returns when it is done.
  [[nodiscard]] rocksdb::Status flush();
  // For changes that follow from what is durable, and are made again after a crash.
  [[nodiscard]] rocksdb::Status write_unlogged(rocksdb::WriteBatch& batch);

  [[nodiscard]] rocksdb::ColumnFamilyHandle* family(Family family) const {
    return handles[static_cast<std::size_t>(family)];
  }

  rocksdb::Env* env = nullptr;
  rocksdb::FileLock* lock = nullptr;            // of the data directory; null when it is only read
  std::filesystem::path folder;                 // that directory
  std::shared_ptr<FirstFailure> first_failure;  // null when it is only read
  std::shared_ptr<LockKeeper> lock_keeper;      // below `own_env`
  std::shared_ptr<WatchedReads> reads;          // below that
  std::unique_ptr<rocksdb::Env> own_env;        // what RocksDB uses
  std::unique_ptr<rocksdb::DB> db;
  std::vector<rocksdb::ColumnFamilyHandle*> handles;  // by Family, then redo and RocksDB's default
  rocksdb::ColumnFamilyHandle* redo = nullptr;        // one of them
  const std::shared_ptr<ReadFailures> read_failures = std::make_shared<ReadFailures>();
  const std::shared_ptr<TablePace> pace = std::make_shared<TablePace>();
  Gaps gaps;
  KeyFrontier frontier;
  SegmentWriter segments{*this};
  std::unique_ptr<SnapshotCache> snapshots;  // null when it is only read
  std::unique_ptr<Sweeper> sweeper;          // null when it is only read
};

enum class OpenMode { read_only, existing, create };

// Recovers what RocksDB calls a point in time: everything up to the first damage. Whether that is
// enough is for the caller to judge, with a read_only one, before another mode makes it permanent.
[[nodiscard]] std::expected<std::shared_ptr<RocksdbDatabase>, std::string> open_rocksdb(
    const std::filesystem::path& folder, const RocksdbOptions& options, OpenMode mode,
    const std::shared_ptr<FirstFailure>& first_failure);

inline std::filesystem::path database_folder(const std::filesystem::path& data_dir) {
  return data_dir / "db";
}
inline std::filesystem::path acked_path(const std::filesystem::path& data_dir) {
  return data_dir / "acked";
}

}  // namespace usher
