// Byte order marks, which Windows editors and shells put at the start of a file.
#pragma once

#include <string_view>

namespace usher {

inline constexpr std::string_view utf8_bom = "\xef\xbb\xbf";

[[nodiscard]] constexpr std::string_view without_bom(std::string_view text) {
  return text.substr(text.starts_with(utf8_bom) ? utf8_bom.size() : 0);
}

// True for a UTF-16 byte order mark, or for two ASCII characters in UTF-16 without one. It only
// names the cause in a message: no text is decoded by this test.
[[nodiscard]] constexpr bool looks_like_utf16(std::string_view text) {
  if (text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff")) return true;
  return text.size() >= 4 && ((text[0] == 0 && text[2] == 0) != (text[1] == 0 && text[3] == 0));
}

}  // namespace usher
