#include "persistence/rocksdb/rocksdb_table_file.hpp"

#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>

namespace usher {
namespace {

rocksdb::IOStatus table_error(int code, const char* action, const std::string& path) {
  const std::string cause = std::generic_category().message(code);
  return code == ENOENT ? rocksdb::IOStatus::PathNotFound(action + path, cause)
                        : rocksdb::IOStatus::IOError(action + path, cause);
}

class TableFile final : public rocksdb::FSRandomAccessFile {
 public:
  TableFile(int descriptor, std::string path) : descriptor_(descriptor), path_(std::move(path)) {}
  ~TableFile() override { ::close(descriptor_); }
  TableFile(const TableFile&) = delete;
  TableFile& operator=(const TableFile&) = delete;

  rocksdb::IOStatus Read(std::uint64_t offset, std::size_t size, const rocksdb::IOOptions&,
                         rocksdb::Slice* result, char* scratch,
                         rocksdb::IODebugContext*) const override {
    *result = {scratch, 0};
    std::size_t done = 0;
    if (auto* const non_blocking = NonBlockingReads::current()) {
      // Any error is left to the blocking read that follows, also a lack of support for the flag.
      const iovec buffer{scratch, size};
      const auto count = ::preadv2(descriptor_, &buffer, 1, static_cast<off_t>(offset), RWF_NOWAIT);
      if (count != static_cast<ssize_t>(size)) return non_blocking->refuse();
      done = size;
    }
    while (done < size) {
      const auto count =
          ::pread(descriptor_, scratch + done, size - done, static_cast<off_t>(offset + done));
      if (count == 0) break;
      if (count < 0 && errno != EINTR) return table_error(errno, "can't read ", path_);
      if (count > 0) done += static_cast<std::size_t>(count);
    }
    *result = {scratch, done};
    return rocksdb::IOStatus::OK();
  }

  rocksdb::IOStatus Prefetch(std::uint64_t offset, std::size_t size, const rocksdb::IOOptions&,
                             rocksdb::IODebugContext*) override {
    if (!NonBlockingReads::current()) ::readahead(descriptor_, static_cast<off_t>(offset), size);
    return rocksdb::IOStatus::OK();
  }

  void Hint(AccessPattern pattern) override {
    ::posix_fadvise(descriptor_, 0, 0, pattern == kRandom ? POSIX_FADV_RANDOM : POSIX_FADV_NORMAL);
  }

 private:
  const int descriptor_;
  const std::string path_;
};

}  // namespace

rocksdb::IOStatus NonBlockingReads::refuse() {
  has_refused_ = true;
  return rocksdb::IOStatus::IOError("the read would block");
}

rocksdb::IOStatus open_table_file(const std::string& path,
                                  std::unique_ptr<rocksdb::FSRandomAccessFile>* file) {
  if (auto* const non_blocking = NonBlockingReads::current()) return non_blocking->refuse();
  int descriptor = -1;
  do {
    descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  } while (descriptor < 0 && errno == EINTR);
  if (descriptor < 0) return table_error(errno, "can't open ", path);
  *file = std::make_unique<TableFile>(descriptor, path);
  return rocksdb::IOStatus::OK();
}

}  // namespace usher
