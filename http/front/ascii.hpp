// Character rules of HTTP (RFC 9110, RFC 3986): bytes, never the locale.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "base/hex.hpp"
#include "base/text.hpp"

namespace usher::http {

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_alpha(char c) { return lower_ascii(c) >= 'a' && lower_ascii(c) <= 'z'; }

// A character of a token: of a method or a header's name.
constexpr bool is_token_char(char c) {
  if (is_digit(c) || is_alpha(c)) return true;
  return c != '\0' && std::string_view{"!#$%&'*+-.^_`|~"}.find(c) != std::string_view::npos;
}

// Looked up, not worked out: judging characters is most of what a head costs.
struct CharClass {
  std::array<bool, 256> has{};
  explicit constexpr CharClass(bool (*holds)(char)) {
    for (std::size_t byte = 0; byte < has.size(); ++byte)
      has[byte] = holds(static_cast<char>(byte));
  }
};

inline bool all_of(std::string_view text, const CharClass& chars) {
  return std::all_of(text.begin(), text.end(),
                     [&](char c) { return chars.has[static_cast<unsigned char>(c)]; });
}

inline constexpr CharClass token_chars{is_token_char};

// Visible ASCII: what a request target may hold, once its form has been judged.
constexpr bool is_visible(char c) { return c > 0x20 && c < 0x7f; }

constexpr bool equal_without_case(std::string_view a, std::string_view b) {
  if (a.size() != b.size()) return false;
  if (a == b) return true;
  for (std::size_t i = 0; i < a.size(); ++i)
    if (lower_ascii(a[i]) != lower_ascii(b[i])) return false;
  return true;
}

// Is `token` one of the comma-separated values of a header such as Connection?
constexpr bool list_contains(std::string_view list, std::string_view token) {
  while (true) {
    const auto comma = list.find(',');
    if (equal_without_case(trimmed(list.substr(0, comma)), token)) return true;
    if (comma == std::string_view::npos) return false;
    list.remove_prefix(comma + 1);
  }
}

// nullopt when a % is not followed by two hex digits. '+' becomes a blank in a query only.
std::optional<std::string> percent_decoded(std::string_view text, bool plus_is_blank);

}  // namespace usher::http
