#include "persistence/files/file_owner.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <format>
#include <memory>
#include <string_view>
#include <system_error>

namespace usher {
namespace {

namespace fs = std::filesystem;

struct Close {
  void operator()(DIR* folder) const { ::closedir(folder); }
};

// Goes by open files and never by paths: the owner may put a link to anything in the place of a
// folder meanwhile, and root would give him that. `at` is closed.
void give(int at, uid_t user, gid_t group) {
  const std::unique_ptr<DIR, Close> folder{::fdopendir(at)};
  if (!folder) {
    ::close(at);
    return;
  }
  while (const dirent* entry = ::readdir(folder.get())) {
    const std::string_view name = entry->d_name;
    if (name == "." || name == "..") continue;
    const int file = ::openat(at, entry->d_name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    if (file < 0) continue;
    struct stat found{};
    const bool is_roots = ::fstat(file, &found) == 0 && found.st_uid == 0;
    // A file with a second name may be anybody's.
    if (is_roots && (S_ISDIR(found.st_mode) || found.st_nlink == 1))
      (void)!::fchownat(file, "", user, group, AT_EMPTY_PATH);
    if (S_ISDIR(found.st_mode))
      if (const int inner = ::openat(file, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC); inner >= 0)
        give(inner, user, group);
    ::close(file);
  }
}

}  // namespace

void leave_to_owner(const fs::path& folder) {
  if (::geteuid() != 0) return;
  const int opened = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (opened < 0) return;
  struct stat owner{};
  if (::fstat(opened, &owner) == 0 && owner.st_uid != 0)
    give(opened, owner.st_uid, owner.st_gid);
  else
    ::close(opened);
}

std::string closed_file_in(const fs::path& folder) {
  std::error_code failed;
  fs::recursive_directory_iterator entry{folder, failed};
  for (; !failed && entry != fs::recursive_directory_iterator{}; entry.increment(failed)) {
    const fs::path& path = entry->path();
    if (::access(path.c_str(), R_OK | W_OK) == 0 || errno != EACCES) continue;
    struct stat found{};
    const bool is_known = ::lstat(path.c_str(), &found) == 0;
    return path.string() + " is not accessible to this user" +
           (is_known ? std::format(": it belongs to user {}", found.st_uid) : "");
  }
  return {};
}

}  // namespace usher
