#include "config/toml_guard.hpp"

#include <algorithm>

#include "base/byte_order_mark.hpp"
#include "base/text.hpp"

namespace usher {
namespace {

constexpr std::size_t key_dots_max = 16;  // per line, outside strings and comments

// The length of the string that `text` starts with, including its quotes. Stops early at a
// non-ASCII character after a backslash or line continuation, so that the caller rejects it.
std::size_t string_length(std::string_view text) {
  const char quote = text.front();
  const bool is_multiline = text.size() >= 3 && text[1] == quote && text[2] == quote;
  const std::string_view delimiter = text.substr(0, is_multiline ? 3 : 1);
  for (std::size_t at = delimiter.size(); at < text.size(); ++at) {
    if (text[at] == '\n' && !is_multiline) return at;
    // Quotes next to a closing triple quote belong to the string.
    if (text.substr(at).starts_with(delimiter))
      return is_multiline ? std::min(text.find_first_not_of(quote, at), text.size()) : at + 1;
    if (text[at] != '\\' || quote != '"') continue;
    const auto next = std::min(text.find_first_not_of(blanks_and_line_ends, ++at), text.size());
    if (is_multiline && !is_ascii(text.substr(next, 1))) return next;
  }
  return text.size();
}

}  // namespace

std::optional<UnsafeToml> find_unsafe_toml(std::string_view toml) {
  if (looks_like_utf16(toml)) return UnsafeToml{1, "the file is UTF-16: save it as UTF-8"};
  toml = without_bom(toml);
  std::size_t line = 1, dots = 0;
  while (!toml.empty()) {
    const char c = toml.front();
    if (!is_ascii(toml.substr(0, 1)))
      return UnsafeToml{line,
                        "non-ASCII character outside a string or comment, or right after a line "
                        "continuation; look for curly quotes and non-breaking spaces"};
    if (c == '\n') dots = 0;
    if (c == '.' && ++dots > key_dots_max)
      return UnsafeToml{line, "too many dots: a key is section.name, and addresses need quotes"};
    std::string_view token = toml.substr(0, 1);
    if (c == '#') token = toml.substr(0, toml.find('\n'));
    if (c == '"' || c == '\'') token = toml.substr(0, string_length(toml));
    line += static_cast<std::size_t>(std::count(token.begin(), token.end(), '\n'));
    toml.remove_prefix(token.size());
  }
  return std::nullopt;
}

}  // namespace usher
