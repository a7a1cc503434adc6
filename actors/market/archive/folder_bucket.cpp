// An archive in a local or shared folder.
#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <string_view>
#include <system_error>
#include <utility>

#include "actors/market/archive/bucket.hpp"
#include "persistence/rocksdb/unfinished_directory.hpp"

namespace usher::archive {
namespace {

namespace fs = std::filesystem;

std::unexpected<std::string> file_fault(const char* what, const fs::path& path,
                                        int number = errno) {
  return std::unexpected{"cannot " + std::string{what} + " " + path.string() + ": " +
                         std::generic_category().message(number)};
}

bool write_and_close(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(file, bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR) break;
    if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  const bool is_durable = bytes.empty() && ::fsync(file) == 0;
  return ::close(file) == 0 && is_durable;
}

Result<void> sync_folder(const fs::path& folder) {
  const int file = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (file < 0 || !write_and_close(file, {})) return file_fault("sync", folder);
  return {};
}

class Folder final : public Bucket {
 public:
  explicit Folder(fs::path root) : root_(std::move(root)) {}

  Result<std::optional<std::string>> get(const std::string& name) override {
    const fs::path path = root_ / name;
    std::error_code failed;
    const std::uintmax_t size = fs::file_size(path, failed);
    if (failed == std::errc::no_such_file_or_directory) return std::nullopt;
    if (failed) return file_fault("read", path, failed.value());
    if (size > object_bytes_max) return file_fault("read", path, EFBIG);
    std::string bytes(size, '\0');
    std::ifstream in{path, std::ios::binary};
    if (!in) return file_fault("read", path);
    in.read(bytes.data(), static_cast<std::streamsize>(size));
    if (in.bad()) return file_fault("read", path);
    bytes.resize(static_cast<std::size_t>(in.gcount()));
    // A head may have been replaced by a longer one since its size was read.
    for (char more = 0; bytes.size() <= object_bytes_max && in.get(more);) bytes += more;
    return bytes;
  }

  Result<bool> create(const std::string& name, const std::string& bytes) override {
    return store(name, bytes, ::link);
  }

  Result<void> replace(const std::string& name, const std::string& bytes) override {
    return store(name, bytes, ::rename).transform([](bool) {});
  }

  Result<void> remove(const std::string& name) override {
    const fs::path path = root_ / name;
    if (::unlink(path.c_str()) != 0 && errno != ENOENT) return file_fault("delete", path);
    ::rmdir(path.parent_path().c_str());  // fails until the last file is gone
    return {};
  }

  Result<std::vector<std::string>> folders() override {
    std::vector<std::string> names;
    std::error_code failed;
    for (fs::directory_iterator entry{root_, failed}, end; !failed && entry != end;
         entry.increment(failed))
      if (std::error_code ignored; !fs::is_empty(entry->path(), ignored))
        names.push_back(entry->path().filename().string());
    if (failed && failed != std::errc::no_such_file_or_directory)
      return file_fault("list", root_, failed.value());
    return names;
  }

 private:
  [[nodiscard]] Result<void> make_folder(const fs::path& folder) const {
    std::error_code failed;
    if (fs::is_directory(folder, failed)) return {};
    if (std::string fault = fault_of_disk(root_); !fault.empty())
      return std::unexpected{std::move(fault)};
    fs::create_directories(folder, failed);
    if (failed) return file_fault("create", folder, failed.value());
    return sync_folder(root_);
  }

  // Writes a temporary file, and has `publish` give it its name. False: that name is taken.
  template <class Publish>
  Result<bool> store(const std::string& name, const std::string& bytes, Publish publish) const {
    const fs::path path = root_ / name;
    if (auto made = make_folder(path.parent_path()); !made) return std::unexpected{made.error()};
    // The node's own data may be on the same disk.
    if (std::string fault = fault_of_room(root_, bytes.size()); !fault.empty())
      return std::unexpected{std::move(fault)};
    std::string temporary = (root_ / ".unfinished-XXXXXX").string();
    const int file = ::mkostemp(temporary.data(), O_CLOEXEC);
    if (file < 0) return file_fault("write", path);
    const bool is_stored =
        write_and_close(file, bytes) && publish(temporary.c_str(), path.c_str()) == 0;
    const int cause = errno;
    ::unlink(temporary.c_str());
    if (is_stored) return sync_folder(path.parent_path()).transform([] { return true; });
    if (cause == EEXIST) return false;
    return file_fault("write", path, cause);
  }

  const fs::path root_;
};

}  // namespace

std::unique_ptr<Bucket> open_folder(std::filesystem::path folder) {
  return std::make_unique<Folder>(std::move(folder));
}

}  // namespace usher::archive
