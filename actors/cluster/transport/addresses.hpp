// Where nodes are: HOST:PORT in settings, numbers in sockets.
#pragma once

#include <sys/socket.h>

#include <cstdint>
#include <expected>
#include <span>
#include <string>
#include <vector>

#include "actors/runtime/peers.hpp"

namespace usher {

struct Address {
  sockaddr_storage bytes{};
  socklen_t size = 0;

  [[nodiscard]] const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&bytes); }
  [[nodiscard]] std::uint16_t port() const;
  [[nodiscard]] std::string text() const;  // 127.0.0.1:4100, [::1]:4100
  [[nodiscard]] bool is_loopback() const;
  [[nodiscard]] bool is_any() const;  // 0.0.0.0, ::
  // Whether it is an address of this machine.
  [[nodiscard]] bool is_here() const;
};

enum class Names : std::uint8_t {
  looked_up,      // may block for as long as the resolver likes
  not_looked_up,  // numbers alone; never blocks
};
// All addresses of "HOST:PORT", those of IPv4 first. An error, in words, when there is none.
[[nodiscard]] std::expected<std::vector<Address>, std::string> resolve(const std::string& text,
                                                                       Names names);

// Which of the first nodes this one is, by where it is: the one whose address is this machine's and
// whose port is that of `listen` (empty: any). An error, in words, when it is none or several.
[[nodiscard]] std::expected<NodeNumber, std::string> find_own_place(
    std::span<const std::string> first_nodes, const std::string& listen);

// A socket that listens there, not blocking. An error in words.
[[nodiscard]] std::expected<int, std::string> listen_at(const Address& address);
// One that connects, or will soon; -1 with errno when it certainly won't. Never blocks.
[[nodiscard]] int start_to_connect(const Address& address);
// Where whoever is connected there is: 10.0.0.2; "an unknown host" when it has gone.
[[nodiscard]] std::string other_side_of(int socket);
// The connection ends when the other side has not taken what was sent for so long. Without it that
// stays in memory for as long as TCP hopes: a quarter of an hour, or for ever.
void give_up_after(int socket, std::int64_t untaken_ms_max);

}  // namespace usher
