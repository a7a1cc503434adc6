// The last part of the check of settings: what only this machine can tell (does the name resolve,
// can the certificate be read). Before anything is made or opened, so that a setting that can't
// work is a mistake in the settings and not a node that fails later.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "config/config.hpp"

namespace usher::cli {

[[nodiscard]] std::vector<ConfigError> check_here(const Config& config,
                                                  const std::filesystem::path& data,
                                                  const std::filesystem::path& backups);

// Returns `configured` (the setting web.folder), unless that is the default and holds no page: then
// the page that is installed with this executable, if there is one.
[[nodiscard]] std::string page_folder(const std::string& configured);

// When the first certificate of a PEM file expires, in seconds since 1970. 0 if there is none.
[[nodiscard]] std::int64_t end_of_certificate(const std::string& path);

}  // namespace usher::cli
