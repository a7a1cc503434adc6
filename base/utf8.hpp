// Reading and cutting UTF-8, with ICU.
#pragma once

#include <cstddef>
#include <string_view>

namespace usher {

inline constexpr char32_t no_code_point = 0xFFFFFFFF;

// Removes the first code point from `text`, which must not be empty. If the text does not start
// with valid UTF-8, it removes one byte and returns no_code_point.
[[nodiscard]] char32_t take_code_point(std::string_view& text);
[[nodiscard]] bool is_utf8(std::string_view text);
// Each invalid byte counts as one.
[[nodiscard]] std::size_t count_code_points(std::string_view text);

// The longest prefix that has at most `bytes_max` bytes and does not end inside a character.
[[nodiscard]] std::string_view utf8_prefix(std::string_view text, std::size_t bytes_max);

}  // namespace usher
