// A script as a file: text that a person can read and shorten, and that gives the same run on
// another machine. docs/lab/explore.md has the format.
#pragma once

#include <cstdint>
#include <expected>
#include <map>
#include <string>

#include "tests/explore/schedule.hpp"

namespace usher::explore {

struct ScriptFile {
  // What the run is of, and how it is set up: "race", "seed", ... No line breaks.
  std::map<std::string, std::string> header;
  Script script;
  bool operator==(const ScriptFile&) const = default;
};

[[nodiscard]] std::string to_text(const ScriptFile& file);
// The error names the line.
[[nodiscard]] std::expected<ScriptFile, std::string> parse_script(const std::string& text);

}  // namespace usher::explore
