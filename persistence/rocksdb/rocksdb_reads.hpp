// Which reads of RocksDB's tables wait for the disk. One that fails says so; one that hangs says
// nothing, and its thread is gone with it.
#pragma once

#include <rocksdb/file_system.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "persistence/store.hpp"

namespace usher {

// Hands everything on. Outlives its files; any thread.
class WatchedReads final : public rocksdb::FileSystemWrapper {
 public:
  using FileSystemWrapper::FileSystemWrapper;
  const char* Name() const override { return "WatchedReads"; }
  rocksdb::IOStatus NewRandomAccessFile(const std::string& name,
                                        const rocksdb::FileOptions& options,
                                        std::unique_ptr<rocksdb::FSRandomAccessFile>* file,
                                        rocksdb::IODebugContext* debug) override;

  [[nodiscard]] DiskReads counted() const;
  rocksdb::IOStatus DeleteFile(const std::string& name, const rocksdb::IOOptions& options,
                               rocksdb::IODebugContext* debug) override;

  // NonBlockingReads are safe only in tables that are open: RocksDB opens a table under a mutex,
  // which another thread may hold while it waits for the disk. `open_tables` opens the existing
  // ones, and RocksDB opens new ones before it installs them.
  void allow_non_blocking_reads(const std::function<bool()>& open_tables);
  [[nodiscard]] bool can_read_without_blocking() const;

 private:
  class File;
  class Read;

  const bool is_posix_ = target() == rocksdb::FileSystem::Default().get();
  mutable std::mutex mutex_;
  std::uint64_t begun_ = 0;
  std::set<std::uint64_t> waiting_;
  bool has_opened_tables_ = false;
  std::set<std::string> existing_;  // tables that were opened and not deleted
  std::set<std::string> closed_;    // of those
};

}  // namespace usher
