#include "service/process/service_manager.hpp"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <string>

#include "base/log/log.hpp"

namespace usher {

void tell_service_manager(std::string_view news) {
  const char* const said = std::getenv("NOTIFY_SOCKET");
  if (said == nullptr) return;
  sockaddr_un to{};
  to.sun_family = AF_UNIX;
  const std::string_view path{said, std::min(std::strlen(said), sizeof to.sun_path)};
  path.copy(to.sun_path, path.size());
  if (path.starts_with('@')) to.sun_path[0] = '\0';  // a name without a file
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
  const int socket = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (::sendto(socket, news.data(), news.size(), MSG_NOSIGNAL,
               reinterpret_cast<const sockaddr*>(&to), size) < 0)
    log::warn("failed to notify the service manager",
              {{"socket", path}, {"why", std::strerror(errno)}});
  if (socket >= 0) ::close(socket);
}

void tell_stopping(std::int64_t time_ms_max) {
  constexpr std::int64_t us_per_ms = 1'000, last_words_ms = 5'000;
  tell_service_manager("STOPPING=1\nEXTEND_TIMEOUT_USEC=" +
                       std::to_string((time_ms_max + last_words_ms) * us_per_ms));
}

}  // namespace usher
