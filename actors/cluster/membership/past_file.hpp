// The past of a data directory's store, and how far those of the other nodes were seen
// (actors/runtime/placement/witnesses.hpp): the file DATA/past. It is no part of a backup.
#pragma once

#include <expected>
#include <filesystem>
#include <string>

#include "actors/runtime/placement/witnesses.hpp"

namespace usher {

// Empty if there is none. An error, in words, when the file can't be read or is damaged.
[[nodiscard]] std::expected<StorePast, std::string> read_past(const std::filesystem::path& data);

// On the disk when it returns.
[[nodiscard]] std::expected<void, std::string> write_past(const std::filesystem::path& data,
                                                          const StorePast& past);

}  // namespace usher
