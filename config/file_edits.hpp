// Reads a service's file of variables, and adds to it and to a file of settings. An addition
// keeps every value and comment that is there. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "config/settings.hpp"

namespace usher {

using Variables = std::map<std::string, std::string, std::less<>>;

// Reads NAME=value lines as systemd does, except that a value ends with its line. Of a repeated
// name the last counts, and an empty value is left out.
[[nodiscard]] Variables variables_in(std::string_view file);

// The file must give the name no value, and `value` must have no control character. It is quoted so
// that systemd and Compose both read it.
[[nodiscard]] std::string with_variable(std::string_view file, std::string_view name,
                                        std::string_view value);

// Adds the setting with its value in `config`, below its example if the file has one. The caller
// parses the result, because a file can also define a section in a way that allows no such line.
[[nodiscard]] std::string with_setting(std::string_view toml, const Setting& setting,
                                       const Config& config);

}  // namespace usher
