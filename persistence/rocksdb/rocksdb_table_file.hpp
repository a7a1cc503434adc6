// Table files that a thread can read without blocking, as far as the kernel's page cache has them.
// That saves the hand-over to a reader thread, and so lets the block cache be small.
#pragma once

#include <rocksdb/file_system.h>

#include <memory>
#include <string>

namespace usher {

// While one exists, this thread's table reads fail instead of waiting for the disk. Not nested.
class NonBlockingReads {
 public:
  NonBlockingReads() { of_thread = this; }
  ~NonBlockingReads() { of_thread = nullptr; }
  NonBlockingReads(const NonBlockingReads&) = delete;
  NonBlockingReads& operator=(const NonBlockingReads&) = delete;

  [[nodiscard]] static NonBlockingReads* current() { return of_thread; }
  [[nodiscard]] bool has_refused() const { return has_refused_; }
  rocksdb::IOStatus refuse();

 private:
  static inline thread_local NonBlockingReads* of_thread = nullptr;
  bool has_refused_ = false;
};

// RocksDB's own file class does not expose its descriptor.
rocksdb::IOStatus open_table_file(const std::string& path,
                                  std::unique_ptr<rocksdb::FSRandomAccessFile>* file);

}  // namespace usher
