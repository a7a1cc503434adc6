#include "http/front/text.hpp"

#include "base/html.hpp"

namespace usher::http {
namespace {

bool is_blank(char32_t c) {
  return (c >= 0x09 && c <= 0x0D) || c == 0x20 || c == 0xA0 || c == 0x1680 ||
         (c >= 0x2000 && c <= 0x200A) || c == 0x2028 || c == 0x2029 || c == 0x202F || c == 0x205F ||
         c == 0x3000 || c == 0xFEFF;
}

}  // namespace

std::string_view without_blanks(std::string_view text) {
  while (!text.empty()) {
    std::string_view rest = text;
    if (!is_blank(take_code_point(rest))) break;
    text = rest;
  }
  while (!text.empty()) {
    const std::string_view rest = utf8_prefix(text, text.size() - 1);
    std::string_view last = text.substr(rest.size());
    if (!is_blank(take_code_point(last)) || !last.empty()) break;
    text = rest;
  }
  return text;
}

std::string escaped_for_html(std::string_view text) { return html_text(text); }

}  // namespace usher::http
