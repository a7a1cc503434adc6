// Rejects input that toml++ 3.3 cannot parse safely.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace usher {

struct UnsafeToml {
  std::size_t line;
  std::string_view why;
};

// Non-ASCII characters are undefined behaviour wherever the library tests for whitespace
// (marzer/tomlplusplus#190), and a key with very many parts overflows its stack.
[[nodiscard]] std::optional<UnsafeToml> find_unsafe_toml(std::string_view toml);

}  // namespace usher
