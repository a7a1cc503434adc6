// Converts text from other encodings.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace usher {

// `charset` is an IANA name such as "windows-1252". nullopt if it is unknown. Invalid sequences
// become U+FFFD or U+001A.
[[nodiscard]] std::optional<std::string> to_utf8(std::string_view bytes,
                                                 const std::string& charset);

}  // namespace usher
