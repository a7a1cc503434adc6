// The files of the running totals. They are never synced, because the log can replace a lost one.
#pragma once

#include <filesystem>
#include <string_view>

namespace usher {

[[nodiscard]] std::filesystem::path totals_folder(const std::filesystem::path& data);

// Replaces the file in one step. Returns false if that failed.
[[nodiscard]] bool write_checkpoint(const std::filesystem::path& file, std::string_view bytes);
// Deletes what a write has left behind if a crash interrupted it.
void remove_unfinished_checkpoint(const std::filesystem::path& file);

}  // namespace usher
