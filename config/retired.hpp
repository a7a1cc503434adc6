// Settings of earlier releases that no longer exist, so that a file with one gets useful advice.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "config/settings.hpp"

namespace usher {

// Its heading may stay in a file whose retired lines were deleted.
inline constexpr std::string_view retired_section = "api";

// What to do about this key, or this `key=text`. nullopt if it is not a retired one.
[[nodiscard]] std::optional<std::string> advice_on_retired(std::string_view key);
// Whether 0.5.0 had this value as the default, and today's default is a better one.
[[nodiscard]] bool is_former_default(std::string_view key, const RawValue& value);

}  // namespace usher
