// index.html names the files of every language and of several pages, each on a line that begins
// with `<!--for de-->` or `<!--for /shows/:id-->` (web/scripts/earlyScripts.ts). A visitor gets
// only the lines that the first view needs, so the browser loads those files beside the main
// script.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "http/front/message.hpp"

namespace usher::http {

// The language is that of the cookie `usher_language`, or the first of Accept-Language that the
// page has, or English. A wrong guess only delays the page, which then loads its own choice.
[[nodiscard]] std::string with_needed_parts(std::string_view html, const Request& request);

// A client that sends it also gets errors in that language.
inline constexpr std::string_view language_header = "Usher-Language";
// The preferred one first: that header, the page's cookie, and Accept-Language.
[[nodiscard]] std::vector<std::string_view> wanted_languages(const Request& request);

}  // namespace usher::http
