// Text as people count it: code points of UTF-8.
#pragma once

#include <string>
#include <string_view>

#include "base/utf8.hpp"

namespace usher::http {

// Without the blanks at both ends, by the rule of JavaScript's \s, which the clients apply too.
[[nodiscard]] std::string_view without_blanks(std::string_view text);

// Text as it may stand in an element or between double quotes.
[[nodiscard]] std::string escaped_for_html(std::string_view text);

}  // namespace usher::http
