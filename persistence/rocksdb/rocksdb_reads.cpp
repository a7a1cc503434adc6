#include "persistence/rocksdb/rocksdb_reads.hpp"

#include <utility>

namespace usher {

// Waits for as long as it lives.
class WatchedReads::Read {
 public:
  explicit Read(WatchedReads& all) : all_(all) {
    const std::lock_guard lock{all_.mutex_};
    all_.waiting_.insert(number_ = ++all_.begun_);
  }
  ~Read() {
    const std::lock_guard lock{all_.mutex_};
    all_.waiting_.erase(number_);
  }
  Read(const Read&) = delete;
  Read& operator=(const Read&) = delete;

 private:
  WatchedReads& all_;
  std::uint64_t number_ = 0;
};

class WatchedReads::File final : public rocksdb::FSRandomAccessFileOwnerWrapper {
 public:
  File(std::unique_ptr<rocksdb::FSRandomAccessFile> file, WatchedReads& all)
      : FSRandomAccessFileOwnerWrapper(std::move(file)), all_(all) {}

  rocksdb::IOStatus Read(std::uint64_t offset, std::size_t size, const rocksdb::IOOptions& options,
                         rocksdb::Slice* result, char* scratch,
                         rocksdb::IODebugContext* debug) const override {
    const WatchedReads::Read waiting{all_};
    return target()->Read(offset, size, options, result, scratch, debug);
  }
  rocksdb::IOStatus Prefetch(std::uint64_t offset, std::size_t size,
                             const rocksdb::IOOptions& options,
                             rocksdb::IODebugContext* debug) override {
    const WatchedReads::Read waiting{all_};
    return target()->Prefetch(offset, size, options, debug);
  }

 private:
  WatchedReads& all_;
};

rocksdb::IOStatus WatchedReads::NewRandomAccessFile(
    const std::string& name, const rocksdb::FileOptions& options,
    std::unique_ptr<rocksdb::FSRandomAccessFile>* file, rocksdb::IODebugContext* debug) {
  auto opened = FileSystemWrapper::NewRandomAccessFile(name, options, file, debug);
  if (opened.ok()) *file = std::make_unique<File>(std::move(*file), *this);
  return opened;
}

DiskReads WatchedReads::counted() const {
  const std::lock_guard lock{mutex_};
  return {begun_, waiting_.empty() ? begun_ : *waiting_.begin() - 1};
}

}  // namespace usher
