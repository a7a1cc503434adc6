// Parses the numbers in schedule files and on the command line.
#pragma once

#include <charconv>
#include <cstdint>
#include <limits>
#include <optional>
#include <string_view>

namespace usher::explore {

// The whole text must be decimal digits, and their value at most `max`.
[[nodiscard]] inline std::optional<std::uint64_t> whole_number(
    std::string_view text, std::uint64_t max = std::numeric_limits<std::uint64_t>::max()) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_whole = error == std::errc{} && end == text.data() + text.size();
  return is_whole && number <= max ? std::optional{number} : std::nullopt;
}

}  // namespace usher::explore
