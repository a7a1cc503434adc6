// Runs a program on a file that a stranger has sent, so that a fault or an excess in its decoder
// ends only that process. It gets none of the node's open files or secret variables.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace usher::http {

struct ProgramLimits {
  std::size_t memory_bytes = 0;
  std::size_t file_bytes = 0;  // of its output, and of any other file that it writes
  int seconds = 0;
};

enum class ProgramFailure : std::uint8_t { not_started, timed_out, failed };

// Blocks. `input` is its standard input, as a file that can be sought. Returns its standard output.
[[nodiscard]] std::expected<std::string, ProgramFailure> run_confined(
    const std::vector<std::string>& command, std::vector<std::string> environment,
    std::string_view input, const ProgramLimits& limits);

}  // namespace usher::http
