// A file as a whole.
#pragma once

#include <cstddef>
#include <expected>
#include <filesystem>
#include <limits>
#include <string>
#include <system_error>

namespace usher {

// What it holds, or why the system did not read it. The streams of the library throw when a disk
// fails under them. One with more than `bytes_max` is not read (std::errc::file_too_large).
[[nodiscard]] std::expected<std::string, std::error_code> read_file(
    const std::filesystem::path& path,
    std::size_t bytes_max = std::numeric_limits<std::size_t>::max());

}  // namespace usher
