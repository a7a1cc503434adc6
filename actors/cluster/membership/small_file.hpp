// Small facts about a node, beside its store: some lines of text with a checksum, replaced whole.
#pragma once

#include <expected>
#include <filesystem>
#include <optional>
#include <string>

namespace usher {

// nullopt: there is none. An error, in words, when it can't be read or is damaged.
[[nodiscard]] std::expected<std::optional<std::string>, std::string> read_small_file(
    const std::filesystem::path& path);

// On the disk when it returns, for its owner alone. Whatever happens meanwhile, the old one or the
// new one is there, whole. Without a checksum, so it may be anybody's file.
[[nodiscard]] std::expected<void, std::string> replace_file(const std::filesystem::path& path,
                                                            const std::string& bytes);
// Likewise; `text` ends with its last line.
[[nodiscard]] std::expected<void, std::string> write_small_file(const std::filesystem::path& path,
                                                                const std::string& text);
// For good when it returns.
[[nodiscard]] std::expected<void, std::string> remove_file(const std::filesystem::path& path);

}  // namespace usher
