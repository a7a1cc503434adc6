#include "http/page/page_parts.hpp"

#include <algorithm>

#include "base/ids.hpp"
#include "base/text.hpp"
#include "http/core/auth.hpp"

namespace usher::http {
namespace page_parts {
namespace {

constexpr std::string_view mark_begin = "<!--for ";
constexpr std::size_t languages_max = 16;  // that are looked at

std::string mark_for(std::string_view name) {
  return std::string{mark_begin}.append(name).append("-->");
}

std::string_view take_until(std::string_view& text, char end) {
  const std::string_view part = text.substr(0, text.find(end));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

std::string language_mark(std::string_view html, const Request& request) {
  for (const std::string_view tag : wanted_languages(request))
    for (const std::string_view name : {tag, tag.substr(0, tag.find('-'))})
      if (!name.starts_with('/') && html.contains(mark_for(name))) return mark_for(name);
  return mark_for("en");
}

std::string page_mark(std::string_view path) {
  const std::size_t last = path.rfind('/') + 1;
  if (!Id<struct AnyTag>::parse(path.substr(last))) return mark_for(path);
  return mark_for(std::string{path.substr(0, last)} + ":id");
}

}  // namespace
}  // namespace page_parts

// Browsers list their languages by preference, so the weights need no reading.
std::vector<std::string_view> wanted_languages(const Request& request) {
  using namespace page_parts;
  std::vector<std::string_view> tags = cookies(request, "usher_language");
  tags.resize(std::min<std::size_t>(tags.size(), 1));
  if (const auto stated = request.headers.find(language_header)) tags.insert(tags.begin(), *stated);
  std::string_view accepted = request.headers.find("Accept-Language").value_or("");
  while (!accepted.empty() && tags.size() < languages_max) {
    const std::string_view tag = take_until(accepted, ',');
    tags.push_back(trimmed(tag.substr(0, tag.find(';')), " "));
  }
  return tags;
}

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
