#include <arpa/inet.h>
#include <netdb.h>

#include <memory>

#include "base/host_port.hpp"
#include "http/front/net/listener.hpp"

namespace usher::http {
namespace {

std::string numeric(const addrinfo& found) {
  char text[INET6_ADDRSTRLEN] = {};
  const void* bytes =
      found.ai_family == AF_INET
          ? static_cast<const void*>(&reinterpret_cast<const sockaddr_in*>(found.ai_addr)->sin_addr)
          : &reinterpret_cast<const sockaddr_in6*>(found.ai_addr)->sin6_addr;
  inet_ntop(found.ai_family, bytes, text, sizeof text);
  return text;
}

}  // namespace

std::expected<ListenAddress, std::string> listen_address(const std::string& text) {
  const auto place = host_port(text);
  if (!place) return std::unexpected("'" + text + "' is not HOST:PORT");
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const int failed = getaddrinfo(place->host.c_str(), nullptr, &hints, &found);
  if (failed != 0)
    return std::unexpected(
        place->host + " is not an IP address or a resolvable host name: " + gai_strerror(failed));
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> all{found, freeaddrinfo};
  const addrinfo* best = found;
  for (const addrinfo* each = found; each != nullptr; each = each->ai_next)
    if (each->ai_family == AF_INET && best->ai_family != AF_INET) best = each;
  return ListenAddress{numeric(*best), place->port, false};
}

}  // namespace usher::http
