#include "actors/cluster/transport/addresses.hpp"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <format>
#include <memory>

#include "base/host_port.hpp"

namespace usher {
namespace {

const sockaddr_in& as_v4(const Address& address) {
  return reinterpret_cast<const sockaddr_in&>(address.bytes);
}
const sockaddr_in6& as_v6(const Address& address) {
  return reinterpret_cast<const sockaddr_in6&>(address.bytes);
}
bool is_v4(const Address& address) { return address.bytes.ss_family == AF_INET; }

int new_socket(const Address& address) {
  return ::socket(address.bytes.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
}

void close_and_keep_errno(int socket) {
  const int why = errno;
  ::close(socket);
  errno = why;
}

}  // namespace

std::uint16_t Address::port() const {
  return ntohs(is_v4(*this) ? as_v4(*this).sin_port : as_v6(*this).sin6_port);
}

std::string Address::text() const {
  char host[INET6_ADDRSTRLEN] = {};
  const void* number = is_v4(*this) ? static_cast<const void*>(&as_v4(*this).sin_addr)
                                    : static_cast<const void*>(&as_v6(*this).sin6_addr);
  inet_ntop(bytes.ss_family, number, host, sizeof host);
  const std::string name = is_v4(*this) ? std::string{host} : "[" + std::string{host} + "]";
  return std::format("{}:{}", name, port());
}

bool Address::is_loopback() const {
  constexpr std::uint32_t network = 127;
  return is_v4(*this) ? ntohl(as_v4(*this).sin_addr.s_addr) >> 24 == network
                      : IN6_IS_ADDR_LOOPBACK(&as_v6(*this).sin6_addr) != 0;
}

bool Address::is_any() const {
  return is_v4(*this) ? as_v4(*this).sin_addr.s_addr == htonl(INADDR_ANY)
                      : IN6_IS_ADDR_UNSPECIFIED(&as_v6(*this).sin6_addr) != 0;
}

bool Address::is_here() const {
  Address any_port = *this;
  if (is_v4(*this))
    reinterpret_cast<sockaddr_in&>(any_port.bytes).sin_port = 0;
  else
    reinterpret_cast<sockaddr_in6&>(any_port.bytes).sin6_port = 0;
  const int socket = new_socket(any_port);
  const bool is_ours = socket >= 0 && ::bind(socket, any_port.get(), any_port.size) == 0;
  if (socket >= 0) ::close(socket);
  return is_ours;
}

std::expected<std::vector<Address>, std::string> resolve(const std::string& text, Names names) {
  const auto place = host_port(text);
  if (!place) return std::unexpected("'" + text + "' is not HOST:PORT");
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_NUMERICSERV | (names == Names::not_looked_up ? AI_NUMERICHOST : 0);
  addrinfo* found = nullptr;
  const auto port = std::to_string(place->port);
  if (const int failed = getaddrinfo(place->host.c_str(), port.c_str(), &hints, &found);
      failed != 0)
    return std::unexpected(place->host + " can't be looked up: " + gai_strerror(failed));
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> all{found, freeaddrinfo};
  std::vector<Address> addresses;
  for (const addrinfo* each = found; each != nullptr; each = each->ai_next) {
    Address address;
    address.size = each->ai_addrlen;
    std::memcpy(&address.bytes, each->ai_addr, each->ai_addrlen);
    addresses.push_back(address);
  }
  std::stable_partition(addresses.begin(), addresses.end(), is_v4);
  return addresses;
}

std::expected<NodeNumber, std::string> find_own_place(std::span<const std::string> first_nodes,
                                                      const std::string& listen) {
  const auto listening = host_port(listen);
  std::vector<NodeNumber> places;
  for (std::size_t i = 0; i < first_nodes.size(); ++i) {
    const auto addresses = resolve(first_nodes[i], Names::looked_up);
    if (addresses && (!listening || addresses->front().port() == listening->port) &&
        std::any_of(addresses->begin(), addresses->end(),
                    [](const Address& address) { return address.is_here(); }))
      places.push_back(static_cast<NodeNumber>(i + 1));
  }
  if (places.size() == 1) return places[0];
  return std::unexpected(places.empty() ? std::string{"no entry is an address of this machine"}
                                        : "several entries are addresses of this machine");
}

std::expected<int, std::string> listen_at(const Address& address) {
  constexpr int waiting_max = 64;
  const int on = 1;
  const int socket = new_socket(address);
  if (socket >= 0 && ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
      ::bind(socket, address.get(), address.size) == 0 && ::listen(socket, waiting_max) == 0)
    return socket;
  if (socket >= 0) close_and_keep_errno(socket);
  return std::unexpected("can't listen at " + address.text() + ": " + std::strerror(errno));
}

int start_to_connect(const Address& address) {
  const int socket = new_socket(address);
  if (socket < 0 || ::connect(socket, address.get(), address.size) == 0 || errno == EINPROGRESS)
    return socket;
  close_and_keep_errno(socket);
  return -1;
}

std::string other_side_of(int socket) {
  Address address;
  address.size = sizeof address.bytes;
  const bool is_there =
      ::getpeername(socket, reinterpret_cast<sockaddr*>(&address.bytes), &address.size) == 0;
  const std::string text = is_there ? address.text() : "an unknown host";
  return text.substr(0, text.rfind(':'));  // the port is another one each time
}

void give_up_after(int socket, std::int64_t untaken_ms_max) {
  const auto time = static_cast<unsigned>(untaken_ms_max);
  ::setsockopt(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, &time, sizeof time);
}

}  // namespace usher
