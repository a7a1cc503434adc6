// libcurl's URL parser does not fit here: it rewrites hosts, for example 010.0.0.1 to 8.0.0.1.
#include "base/host_port.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <charconv>
#include <format>

#include "base/text.hpp"

namespace usher {
namespace {

constexpr std::size_t name_length_max = 253;

// Containers may have an underscore in their names.
bool is_name_char(char c) {
  const char lower = lower_ascii(c);
  return (lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '-' ||
         c == '_';
}

bool is_name(std::string_view text) {
  return !text.empty() && text.size() <= name_length_max &&
         std::all_of(text.begin(), text.end(), is_name_char);
}

// Without its brackets; nullopt: it is none.
std::optional<std::string> host_in(std::string_view text) {
  if (is_name(text)) return std::string{text};
  if (text.size() < 2 || text.front() != '[' || text.back() != ']') return std::nullopt;
  const std::string address{text.substr(1, text.size() - 2)};
  in6_addr bytes{};
  const bool is_whole = address.find('\0') == std::string::npos;  // the system reads on to there
  if (!is_whole || ::inet_pton(AF_INET6, address.c_str(), &bytes) != 1) return std::nullopt;
  return address;
}

}  // namespace

std::string HostPort::text() const {
  const bool is_v6 = host.find(':') != std::string::npos;
  return is_v6 ? std::format("[{}]:{}", host, port) : std::format("{}:{}", host, port);
}

std::optional<HostPort> host_port(std::string_view text) {
  const auto colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  auto host = host_in(text.substr(0, colon));
  std::uint16_t port = 0;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data() + colon + 1, end, port);
  if (!host || read.ec != std::errc{} || read.ptr != end) return std::nullopt;
  return HostPort{*std::move(host), port};
}

std::optional<BaseUrl> base_url(std::string_view text) {
  constexpr std::string_view plain = "http://", secure = "https://";
  const bool is_secure = text.starts_with(secure);
  if (!is_secure && !text.starts_with(plain)) return std::nullopt;
  text.remove_prefix((is_secure ? secure : plain).size());
  if (auto at = host_port(text)) return BaseUrl{is_secure, *std::move(at)};
  auto host = host_in(text);
  if (!host) return std::nullopt;
  constexpr std::uint16_t plain_port = 80, secure_port = 443;
  return BaseUrl{is_secure, {*std::move(host), is_secure ? secure_port : plain_port}};
}

std::string completed_url(std::string typed) {
  const auto scheme_end = typed.find("://");
  if (scheme_end == std::string::npos)
    typed.insert(0, "http://");
  else
    std::transform(typed.begin(), typed.begin() + static_cast<std::ptrdiff_t>(scheme_end),
                   typed.begin(), lower_ascii);
  while (typed.ends_with('/')) typed.pop_back();
  return typed;
}

}  // namespace usher
