#include "actors/market/language/catalogue.hpp"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

namespace usher {
namespace catalogues {
namespace {

constexpr std::size_t mark_size = 3;
constexpr int depth_max = 3;

using Parts = std::map<char, std::string>;

// Each mark takes as little as it can, except the last.
std::optional<Parts> matched(std::string_view pattern, std::string_view text) {
  Parts parts;
  const std::string_view head = pattern.substr(0, pattern.find('{'));
  if (!text.starts_with(head)) return std::nullopt;
  pattern.remove_prefix(head.size());
  text.remove_prefix(head.size());
  while (!pattern.empty()) {
    const char name = pattern[1];
    pattern.remove_prefix(mark_size);
    const std::string_view literal = pattern.substr(0, pattern.find('{'));
    pattern.remove_prefix(literal.size());
    const auto end = pattern.empty() ? text.rfind(literal) : text.find(literal);
    if (end == std::string_view::npos) return std::nullopt;
    parts[name] = text.substr(0, end);
    if (name == 'n' && parts[name].find_first_not_of("0123456789") != std::string::npos)
      return std::nullopt;
    text.remove_prefix(end + literal.size());
  }
  return text.empty() ? std::optional{parts} : std::nullopt;
}

std::string filled(std::string_view pattern, Parts parts) {
  std::string text;
  for (auto at = pattern.find('{'); at != std::string_view::npos; at = pattern.find('{')) {
    text.append(pattern.substr(0, at)).append(parts[pattern[at + 1]]);
    pattern.remove_prefix(at + mark_size);
  }
  return text.append(pattern);
}

std::map<std::string, Catalogue, std::less<>> read_all() {
  std::map<std::string, Catalogue, std::less<>> all;
  const auto files = nlohmann::json::parse(catalogues_json);
  for (const auto& file : files.items()) {
    Catalogue& catalogue = all[file.key()];
    for (const auto& each : file.value().at("messages").items())
      catalogue.messages.emplace(each.key(), each.value().get<std::string>());
    for (const auto& each : file.value().at("codes").items())
      catalogue.codes.emplace(each.key(), each.value().get<std::string>());
    for (const auto& each : file.value().at("patterns").items())
      catalogue.patterns.emplace_back(each.key(), each.value().get<std::string>());
    std::ranges::stable_sort(catalogue.patterns, std::greater{},
                             [](const auto& each) { return each.first.size(); });
  }
  return all;
}

}  // namespace
}  // namespace catalogues

// NOLINTNEXTLINE(misc-no-recursion): depth_max bounds it
std::optional<std::string> Catalogue::translated(std::string_view english, int depth) const {
  if (english.size() > text_bytes_max || depth > catalogues::depth_max) return std::nullopt;
  for (const auto& [pattern, translation] : patterns) {
    auto parts = catalogues::matched(pattern, english);
    if (!parts) continue;
    bool is_whole = true;
    for (auto& [name, text] : *parts) {
      if (name >= 'a' || !is_whole) continue;
      const auto inner = translated(text, depth + 1);
      is_whole = inner.has_value();
      text = inner.value_or("");
    }
    if (is_whole) return catalogues::filled(translation, *std::move(parts));
  }
  return std::nullopt;
}

const Catalogue* catalogue_of(std::string_view language) {
  static const auto all = catalogues::read_all();
  const auto found = all.find(language);
  return found == all.end() ? nullptr : &found->second;
}

}  // namespace usher
