// A show's description, which is Markdown, as HTML that runs no script and loads nothing, or as
// plain text.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace usher::http {

// Nesting and repeated links can make the HTML far longer than its source.
inline constexpr std::size_t description_html_bytes_max = 50'000;

// Line breaks are kept, HTML in the source stays text, and an image becomes a link. Headings start
// at the second level. If the result would be too long, the source is shown without formatting.
[[nodiscard]] std::string description_html(std::string_view markdown);
// For calendars and search engines. It has no marks of Markdown, and names the addresses of links.
[[nodiscard]] std::string description_text(std::string_view markdown);

}  // namespace usher::http
