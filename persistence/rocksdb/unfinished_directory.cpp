#include "persistence/rocksdb/unfinished_directory.hpp"

#include <fcntl.h>
#include <mntent.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <format>
#include <memory>
#include <system_error>
#include <utility>

#include "persistence/files/file_owner.hpp"
#include "persistence/rocksdb/rocksdb_database.hpp"

namespace usher {

namespace fs = std::filesystem;

namespace {

// Of the mount points in a table the nearest above `path`; empty: there is none.
std::string mount_point_above(const fs::path& path, const char* table) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file{::setmntent(table, "re"), ::endmntent};
  std::string nearest;
  mntent entry{};
  char text[4'096];
  while (file && ::getmntent_r(file.get(), &entry, text, sizeof text) != nullptr) {
    fs::path point = fs::path{entry.mnt_dir}.lexically_normal();
    if (!point.has_filename()) point = point.parent_path();  // "/mnt/disk/"
    const bool is_above =
        std::mismatch(point.begin(), point.end(), path.begin(), path.end()).first == point.end();
    if (is_above && point.native().size() > nearest.size()) nearest = point.native();
  }
  return nearest;
}

// False also when it can't be read.
bool has_only(const fs::path& folder, bool (*is_expected)(std::string_view name)) {
  std::error_code failed;
  const fs::directory_iterator entries{folder, failed};
  return !failed && std::all_of(begin(entries), end(entries), [&](const fs::directory_entry& one) {
    return is_expected(one.path().filename().string());
  });
}

// Whether that is what a making that was killed has left, and nothing of anybody else's. Without a
// bound beside it nobody was ever promised anything there.
bool is_left_over(const fs::path& data_dir, const fs::path& aside) {
  return has_only(aside,
                  [](std::string_view name) {
                    return name == "db" || name == "acked" || name == "lock" ||
                           name.starts_with("jwt_key");
                  }) &&
         has_only(data_dir, [](std::string_view name) {
           return name == "unfinished" || name == "db" || name == "lock" ||
                  may_precede_a_store(name);
         });
}

}  // namespace

UnfinishedDirectory::UnfinishedDirectory(const fs::path& data_dir)
    : made_{database_folder(data_dir), acked_path(data_dir), data_dir / "lock"} {
  std::error_code ignored;
  fs::path folder = fs::absolute(data_dir, ignored).lexically_normal();
  if (!folder.has_filename()) folder = folder.parent_path();  // "data/"
  for (; folder.has_relative_path() && !fs::exists(folder, ignored); folder = folder.parent_path())
    missing_.push_back(folder);
}

UnfinishedDirectory::~UnfinishedDirectory() {
  if (!removes_) return;
  std::error_code ignored;
  for (const auto& each : made_) fs::remove_all(each, ignored);
  for (const auto& folder : missing_) fs::remove(folder, ignored);  // only when it is empty
}

std::string fault_of_path(fs::path path) {
  std::error_code ignored;
  if (fs::exists(path, ignored)) return {};
  const std::string text = path.string();
  if (text.starts_with("~/"))
    return text + " begins with ~, which the shell did not expand: use the full path";
  // "s3://backups", "nas:/backups"
  if (const auto slash = text.find('/');
      slash != std::string::npos && slash > 0 && text[slash - 1] == ':')
    return text + " is a remote location; usher writes only to local directories";
  for (; path.has_relative_path(); path = path.parent_path())
    if (fs::is_symlink(path, ignored) && !fs::exists(path, ignored))
      return path.string() + " is a link to " + fs::read_symlink(path, ignored).string() +
             ", which does not exist. Is the disk mounted?";
  return {};
}

std::string fault_of_disk(const fs::path& path) {
  std::error_code ignored;
  const fs::path whole = fs::weakly_canonical(fs::absolute(path, ignored), ignored);
  const auto wanted = mount_point_above(whole, "/etc/fstab");
  const auto mounted = mount_point_above(whole, "/proc/self/mounts");
  if (mounted.empty() || wanted.size() <= mounted.size()) return {};
  return "no disk is mounted at " + wanted + ", which /etc/fstab lists, so " + path.string() +
         " would be on the wrong disk. Mount it, or remove the entry from /etc/fstab";
}

std::string fault_of_room(const fs::path& folder, std::uint64_t bytes) {
  constexpr std::uint64_t mib = 1 << 20, left_min = 256 * mib;
  std::error_code failed;
  const std::uint64_t free = fs::space(folder, failed).available;
  if (failed || bytes <= free - std::min(left_min, free / 2)) return {};
  return std::format(
      "it needs {} MiB, and {} MiB are free in {}. A full disk would stop every node that writes "
      "to it: free some space first",
      bytes / mib + 1, free / mib, folder.string());
}

std::string fault_of_new_store(const fs::path& data_dir) {
  auto fault = fault_of_path(data_dir);
  return fault.empty() ? fault_of_disk(data_dir) : fault;
}

bool may_precede_a_store(std::string_view name) {
  return name.starts_with('.') || name == "lost+found" || name == "jwt_key";
}

PlaceAside::PlaceAside(fs::path data_dir)
    : data_dir_(std::move(data_dir)), path_(data_dir_ / "unfinished") {
  unfinished_.emplace(data_dir_);
}

PlaceAside::~PlaceAside() {
  unfinished_.reset();  // before anybody else may begin
  if (lock_ >= 0) ::close(lock_);
}

// By the directory itself, so that no file of ours is left in somebody else's.
std::expected<void, std::string> PlaceAside::lock() {
  lock_ = ::open(data_dir_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock_ < 0)
    return std::unexpected("can't open the data directory " + data_dir_.string() + ": " +
                           std::strerror(errno));
  // Some file systems of a network lock no directories.
  if (::flock(lock_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
    return std::unexpected("another command is creating a store in " + data_dir_.string());
  return {};
}

std::expected<std::unique_ptr<PlaceAside>, std::string> PlaceAside::make(const fs::path& data_dir,
                                                                         std::uint64_t bytes) {
  if (auto fault = fault_of_new_store(data_dir); !fault.empty())
    return std::unexpected(std::move(fault));
  std::unique_ptr<PlaceAside> place{new PlaceAside{data_dir}};
  std::error_code failed;
  fs::create_directories(data_dir, failed);
  if (failed)
    return std::unexpected("can't create the data directory " + data_dir.string() + ": " +
                           failed.message());
  if (auto locked = place->lock(); !locked) return std::unexpected(std::move(locked.error()));
  if (is_left_over(data_dir, place->path_))
    for (const fs::path& left :
         {place->path_, fs::path{database_folder(data_dir)}, data_dir / "lock"})
      fs::remove_all(left, failed);
  if (!has_only(data_dir, may_precede_a_store))
    return std::unexpected("the data directory " + data_dir.string() +
                           " must be empty: nothing is ever overwritten");
  place->unfinished_->add(place->path_);
  place->unfinished_->remove_unless_completed();
  if (auto fault = fault_of_room(data_dir, bytes); !fault.empty())
    return std::unexpected("can't create a store in " + data_dir.string() + ": " + fault);
  fs::create_directory(place->path_, failed);
  if (failed)
    return std::unexpected("can't create " + place->path_.string() + ": " + failed.message());
  return place;
}

std::expected<void, std::string> PlaceAside::move_up() {
  leave_to_owner(data_dir_);
  std::error_code failed;
  if (fs::exists(path_ / "jwt_key", failed)) {
    unfinished_->add(data_dir_ / "jwt_key");
    fs::rename(path_ / "jwt_key", data_dir_ / "jwt_key", failed);
  }
  if (!failed) fs::rename(database_folder(path_), database_folder(data_dir_), failed);
  // Last: what is cut short has no bound and can't be opened.
  if (!failed) fs::rename(acked_path(path_), acked_path(data_dir_), failed);
  if (failed)
    return std::unexpected("can't move the store into place from " + path_.string() + ": " +
                           failed.message());
  if (::fsync(lock_) != 0)
    return std::unexpected("can't sync " + data_dir_.string() + ": " + std::strerror(errno));
  unfinished_->completed();
  fs::remove_all(path_, failed);
  return {};
}

}  // namespace usher
