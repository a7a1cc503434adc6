// The folder with a shop's settings and secrets, which is /etc/usher for the package.
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <string_view>

#include "config/file_edits.hpp"

namespace usher::cli {

inline constexpr const char* package_folder = "/etc/usher";

// These throw std::runtime_error, whose message is for the operator.

// `otherwise` if the file does not exist.
[[nodiscard]] std::string text_of_file(const std::filesystem::path& file,
                                       std::string_view otherwise);
// Replaces the file atomically, unless it has this text. One that exists keeps its owner and mode.
// True if it has written.
bool save_file(const std::filesystem::path& file, const std::string& text, bool is_secret = false);

[[nodiscard]] Config config_in(const std::filesystem::path& folder,
                               std::span<const Override> overrides = {});
[[nodiscard]] Secrets secrets_in(const Variables& variables);
// Sets this process's variable, or its NAME_FILE, as in the folder's file, unless one is set.
void adopt_variable(const std::filesystem::path& folder, const std::string& name);

}  // namespace usher::cli
