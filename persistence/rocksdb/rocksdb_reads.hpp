// Which reads of RocksDB's tables wait for the disk. One that fails says so; one that hangs says
// nothing, and its thread is gone with it.
#pragma once

#include <rocksdb/file_system.h>

#include <cstdint>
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

 private:
  class File;
  class Read;

  mutable std::mutex mutex_;
  std::uint64_t begun_ = 0;
  std::set<std::uint64_t> waiting_;
};

}  // namespace usher
