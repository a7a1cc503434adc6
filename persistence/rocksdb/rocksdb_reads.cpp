#include "persistence/rocksdb/rocksdb_reads.hpp"

#include <optional>
#include <utility>

#include "persistence/rocksdb/rocksdb_table_file.hpp"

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
  File(std::unique_ptr<rocksdb::FSRandomAccessFile> file, WatchedReads& all, std::string name)
      : FSRandomAccessFileOwnerWrapper(std::move(file)), all_(all), name_(std::move(name)) {
    const std::lock_guard lock{all_.mutex_};
    all_.existing_.insert(name_);
  }
  ~File() override {
    const std::lock_guard lock{all_.mutex_};
    if (all_.existing_.contains(name_)) all_.closed_.insert(std::move(name_));
  }

  rocksdb::IOStatus Read(std::uint64_t offset, std::size_t size, const rocksdb::IOOptions& options,
                         rocksdb::Slice* result, char* scratch,
                         rocksdb::IODebugContext* debug) const override {
    std::optional<WatchedReads::Read> waiting;
    if (!NonBlockingReads::current()) waiting.emplace(all_);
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
  std::string name_;
};

rocksdb::IOStatus WatchedReads::NewRandomAccessFile(
    const std::string& name, const rocksdb::FileOptions& options,
    std::unique_ptr<rocksdb::FSRandomAccessFile>* file, rocksdb::IODebugContext* debug) {
  auto opened = is_posix_ ? open_table_file(name, file)
                          : FileSystemWrapper::NewRandomAccessFile(name, options, file, debug);
  if (opened.ok()) *file = std::make_unique<File>(std::move(*file), *this, name);
  return opened;
}

rocksdb::IOStatus WatchedReads::DeleteFile(const std::string& name,
                                           const rocksdb::IOOptions& options,
                                           rocksdb::IODebugContext* debug) {
  {
    const std::lock_guard lock{mutex_};
    existing_.erase(name);
    closed_.erase(name);
  }
  return FileSystemWrapper::DeleteFile(name, options, debug);
}

void WatchedReads::allow_non_blocking_reads(const std::function<bool()>& open_tables) {
  std::unique_lock lock{mutex_};
  closed_.clear();
  lock.unlock();
  const bool are_open = is_posix_ && open_tables();
  lock.lock();
  has_opened_tables_ = are_open;
}

bool WatchedReads::can_read_without_blocking() const {
  const std::lock_guard lock{mutex_};
  return has_opened_tables_ && closed_.empty();
}

DiskReads WatchedReads::counted() const {
  const std::lock_guard lock{mutex_};
  return {begun_, waiting_.empty() ? begun_ : *waiting_.begin() - 1};
}

}  // namespace usher
