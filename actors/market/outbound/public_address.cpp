#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>

#include "actors/market/outbound/https_call.hpp"

namespace usher {
namespace {

struct Network4 {
  std::uint32_t address;
  int bits;
};
// Special-purpose addresses (IANA), multicast, and what is reserved.
constexpr std::array<Network4, 15> not_public4 = {{
    {0x00000000, 8},   // this network
    {0x0A000000, 8},   // private
    {0x64400000, 10},  // shared by carriers
    {0x7F000000, 8},   // loopback
    {0xA9FE0000, 16},  // link-local, and clouds' data about their machines
    {0xAC100000, 12},  // private
    {0xC0000000, 24},  // protocols
    {0xC0000200, 24},  // documentation
    {0xC0586300, 24},  // 6to4 relays
    {0xC0A80000, 16},  // private
    {0xC6120000, 15},  // benchmarks
    {0xC6336400, 24},  // documentation
    {0xCB007100, 24},  // documentation
    {0xE0000000, 4},   // multicast
    {0xF0000000, 4},   // reserved, broadcast
}};

bool is_public4(std::uint32_t address) {
  return std::none_of(not_public4.begin(), not_public4.end(), [&](const Network4& network) {
    return (address ^ network.address) >> (32 - network.bits) == 0;
  });
}

std::uint32_t four_bytes(const std::uint8_t* bytes) {
  return static_cast<std::uint32_t>(bytes[0]) << 24 | static_cast<std::uint32_t>(bytes[1]) << 16 |
         static_cast<std::uint32_t>(bytes[2]) << 8 | bytes[3];
}

bool is_public6(const std::uint8_t* address) {
  const std::uint32_t first = four_bytes(address);
  constexpr std::uint32_t nat64 = 0x0064FF9B;
  const auto are_zero = [&](int from, int to) {
    return std::all_of(address + from, address + to, [](std::uint8_t byte) { return byte == 0; });
  };
  if (first == nat64 && are_zero(4, 12)) return is_public4(four_bytes(address + 12));
  if (first >> 16 == 0x2002) return is_public4(four_bytes(address + 2));  // 6to4
  // Global unicast is 2000::/3, without Teredo, protocols and documentation. Mapped addresses,
  // loopback, unique local, link-local and multicast ones are all outside.
  if (first >> 29 != 1) return false;
  return first >> 9 != 0x20010000 >> 9 && first != 0x20010DB8 && first >> 12 != 0x3FFF0;
}

}  // namespace

bool is_public(const sockaddr& address) {
  if (address.sa_family == AF_INET) {
    sockaddr_in four{};
    std::memcpy(&four, &address, sizeof four);
    return is_public4(ntohl(four.sin_addr.s_addr));
  }
  if (address.sa_family != AF_INET6) return false;
  sockaddr_in6 six{};
  std::memcpy(&six, &address, sizeof six);
  return is_public6(six.sin6_addr.s6_addr);
}

}  // namespace usher
