#include "base/utf8.hpp"

#include <unicode/utf8.h>

#include <cstdint>

namespace usher {

char32_t take_code_point(std::string_view& text) {
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(text.data());
  std::size_t size = 0;
  UChar32 point = 0;
  U8_NEXT(bytes, size, text.size(), point);
  text.remove_prefix(point < 0 ? 1 : size);
  return point < 0 ? no_code_point : static_cast<char32_t>(point);
}

bool is_utf8(std::string_view text) {
  while (!text.empty())
    if (take_code_point(text) == no_code_point) return false;
  return true;
}

std::size_t count_code_points(std::string_view text) {
  std::size_t count = 0;
  for (; !text.empty(); ++count) static_cast<void>(take_code_point(text));
  return count;
}

std::string_view utf8_prefix(std::string_view text, std::size_t bytes_max) {
  if (text.size() <= bytes_max) return text;
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(text.data());
  auto size = static_cast<std::int32_t>(bytes_max);
  U8_SET_CP_START(bytes, 0, size);
  return text.substr(0, static_cast<std::size_t>(size));
}

}  // namespace usher
