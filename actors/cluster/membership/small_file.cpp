#include "actors/cluster/membership/small_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "base/hex.hpp"
#include "base/read_file.hpp"
#include "persistence/checksum.hpp"

namespace usher {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view sum_word = "crc32c ";
constexpr std::size_t bytes_max = 64 << 20;  // far more than anybody writes

std::string sum_of(const std::string& text) {
  return std::string{sum_word} + to_hex(crc32c(text)) + "\n";
}

std::unexpected<std::string> failure(const fs::path& path) {
  return std::unexpected("can't write " + path.string() + ": " + std::strerror(errno));
}

bool write_and_sync(const fs::path& path, const std::string& text) {
  constexpr mode_t mode = 0600;
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode);
  if (file < 0) return false;
  const bool is_written =
      ::write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size()) &&
      ::fsync(file) == 0;
  const int why = errno;
  ::close(file);
  errno = why;
  return is_written;
}

bool sync_folder(const fs::path& folder) {
  const int directory = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (directory < 0) return false;
  const bool is_synced = ::fsync(directory) == 0;
  const int why = errno;
  ::close(directory);
  errno = why;
  return is_synced;
}

}  // namespace

std::expected<std::optional<std::string>, std::string> read_small_file(const fs::path& path) {
  auto text = read_file(path, bytes_max);
  if (!text && (text.error() == std::errc::no_such_file_or_directory ||
                text.error() == std::errc::not_a_directory))
    return std::nullopt;
  if (!text) return std::unexpected("can't read " + path.string() + ": " + text.error().message());
  const auto sum = text->rfind(sum_word);
  if (sum == std::string::npos || text->substr(sum) != sum_of(text->substr(0, sum)))
    return std::unexpected(path.string() + " is damaged");
  text->resize(sum);
  return *std::move(text);
}

std::expected<void, std::string> replace_file(const fs::path& path, const std::string& bytes) {
  fs::path next = path;
  next += ".new";
  const bool is_written = write_and_sync(next, bytes);
  if (!is_written || ::rename(next.c_str(), path.c_str()) != 0) {
    auto why = failure(is_written ? path : next);
    ::unlink(next.c_str());  // a directory with nothing else in it would be taken for a stranger's
    return why;
  }
  if (!sync_folder(path.parent_path())) return failure(path);
  return {};
}

std::expected<void, std::string> write_small_file(const fs::path& path, const std::string& text) {
  return replace_file(path, text + sum_of(text));
}

std::expected<void, std::string> remove_file(const fs::path& path) {
  if (::unlink(path.c_str()) != 0 || !sync_folder(path.parent_path())) return failure(path);
  return {};
}

}  // namespace usher
