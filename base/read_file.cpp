#include "base/read_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

namespace usher {

std::expected<std::string, std::error_code> read_file(const std::filesystem::path& path,
                                                      std::size_t bytes_max) {
  // Whoever opens a named pipe otherwise waits until somebody writes into it.
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return std::unexpected(std::error_code{errno, std::generic_category()});
  std::string bytes;
  std::error_code failed;
  char part[16 * 1024];
  for (ssize_t size = 1; size != 0 && !failed;) {
    size = ::read(file, part, sizeof part);
    if (size > 0 && static_cast<std::size_t>(size) > bytes_max - bytes.size())
      failed = std::make_error_code(std::errc::file_too_large);
    else if (size > 0)
      bytes.append(part, static_cast<std::size_t>(size));
    else if (size < 0 && errno != EINTR)
      failed.assign(errno, std::generic_category());
  }
  ::close(file);
  if (failed) return std::unexpected(failed);
  return bytes;
}

}  // namespace usher
