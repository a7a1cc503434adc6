// Registers a fuzz target. A libFuzzer program links one target, and the replay program links all.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>

namespace usher::fuzz {

// Aborts if the input breaks a property, and otherwise returns 0.
using TestOneInput = int (*)(const std::uint8_t* data, std::size_t size);

inline std::map<std::string_view, TestOneInput>& targets() {
  static std::map<std::string_view, TestOneInput> all;
  return all;
}

struct Target {
  // NAME is that of the file NAME_fuzz.cpp and of its corpus folder.
  Target(std::string_view name, TestOneInput test) { targets().emplace(name, test); }
};

}  // namespace usher::fuzz
