#include "http/views/page_parts.hpp"

#include <algorithm>

#include "base/ids.hpp"
#include "base/text.hpp"

namespace usher::http {
namespace page_parts {
namespace {

constexpr std::string_view mark_begin = "<!--for ";
constexpr int languages_max = 16;  // that are looked at

std::string mark_for(std::string_view name) {
  return std::string{mark_begin}.append(name).append("-->");
}

std::string_view take_until(std::string_view& text, char end) {
  const std::string_view part = text.substr(0, text.find(end));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

std::string_view chosen_language(const Request& request) {
  for (std::string_view cookies = request.headers.find("Cookie").value_or(""); !cookies.empty();) {
    std::string_view cookie = trimmed(take_until(cookies, ';'), " ");
    if (take_until(cookie, '=') == "usher_language") return cookie;
  }
  return {};
}

// Browsers list their languages by preference, so the weights need no reading.
std::string language_mark(std::string_view html, const Request& request) {
  std::string_view tag = chosen_language(request);
  std::string_view accepted = request.headers.find("Accept-Language").value_or("");
  for (int i = 0; i < languages_max; ++i, tag = take_until(accepted, ',')) {
    tag = trimmed(tag.substr(0, tag.find(';')), " ");
    if (tag.empty() || tag.starts_with('/')) continue;
    for (const std::string_view name : {tag, tag.substr(0, tag.find('-'))})
      if (html.find(mark_for(name)) != std::string_view::npos) return mark_for(name);
  }
  return mark_for("en");
}

std::string page_mark(std::string_view path) {
  const std::size_t last = path.rfind('/') + 1;
  if (!Id<struct AnyTag>::parse(path.substr(last))) return mark_for(path);
  return mark_for(std::string{path.substr(0, last)} + ":id");
}

}  // namespace
}  // namespace page_parts

std::string with_needed_parts(std::string_view html, const Request& request) {
  using namespace page_parts;
  const std::string language = language_mark(html, request), page = page_mark(request.path);
  std::string kept;
  for (auto at = html.find(mark_begin); at != std::string_view::npos; at = html.find(mark_begin)) {
    kept += html.substr(0, at);
    html.remove_prefix(at);
    const std::string_view line = take_until(html, '\n');
    if (line.starts_with(language) || line.starts_with(page)) kept.append(line) += '\n';
  }
  return kept.append(html);
}

}  // namespace usher::http
