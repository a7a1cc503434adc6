#include "config/file_edits.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "base/byte_order_mark.hpp"
#include "base/text.hpp"

namespace usher {
namespace file_edits {
namespace {

constexpr std::string_view spaces = " \t\r\n", escaped_in_quotes = "\"\\`$";

// Each has its line end, so that joining them gives the file again.
std::vector<std::string> lines_of(std::string_view file) {
  std::vector<std::string> lines;
  while (!file.empty()) {
    // systemd also ends a line at a lone carriage return.
    auto size = std::min(file.find_first_of("\r\n"), file.size() - 1) + 1;
    if (file.substr(size - 1).starts_with("\r\n")) ++size;
    lines.emplace_back(file.substr(0, size));
    file.remove_prefix(size);
  }
  if (!lines.empty() && !lines.back().ends_with('\n')) lines.back() += '\n';
  return lines;
}

std::string joined(const std::vector<std::string>& lines) {
  std::string file;
  for (const std::string& line : lines) file += line;
  return file;
}

std::string_view content_of(std::string_view line) { return trimmed(without_bom(line), spaces); }

bool is_word_character(char c) {
  return (lower_ascii(c) >= 'a' && lower_ascii(c) <= 'z') || (c >= '0' && c <= '9') || c == '_';
}

std::string unquoted(std::string_view text) {
  const char quote = text.starts_with('\'') || text.starts_with('"') ? text.front() : '\0';
  std::string value;
  for (std::size_t i = quote ? 1 : 0; i < text.size() && text[i] != quote; ++i) {
    const bool is_escape = text[i] == '\\' && i + 1 < text.size() && quote != '\'' &&
                           (!quote || escaped_in_quotes.contains(text[i + 1]));
    value += text[is_escape ? ++i : i];
  }
  return value;
}

std::string in_quotes(std::string_view value) {
  const auto is_plain = [](char c) {
    return is_word_character(c) || std::string_view{"+,-./:=@"}.contains(c);
  };
  if (std::ranges::all_of(value, is_plain)) return std::string{value};
  if (value.find_first_of("'\\") == std::string_view::npos) return '\'' + std::string{value} + '\'';
  std::string text = "\"";
  for (const char c : value) text.append(c == '"' || c == '\\' || c == '$' ? "\\" : "") += c;
  return text + '"';
}

std::optional<std::pair<std::string, std::string>> assignment_in(std::string_view line) {
  line = content_of(line);
  const auto equals = line.find('=');
  const auto name = trimmed(line.substr(0, equals), spaces);
  if (equals == std::string_view::npos || name.empty() ||
      !std::ranges::all_of(name, is_word_character))
    return std::nullopt;
  return std::pair{std::string{name}, unquoted(trimmed(line.substr(equals + 1), spaces))};
}

bool begins_section(std::string_view line, std::string_view section) {
  line = content_of(line);
  return line.starts_with('[') && trimmed(line.substr(1, line.find(']') - 1), spaces) == section;
}

}  // namespace
}  // namespace file_edits

Variables variables_in(std::string_view file) {
  Variables variables;
  for (const std::string& line : file_edits::lines_of(file))
    if (auto found = file_edits::assignment_in(line)) variables[found->first] = found->second;
  std::erase_if(variables, [](const auto& each) { return each.second.empty(); });
  return variables;
}

std::string with_variable(std::string_view file, std::string_view name, std::string_view value) {
  using namespace file_edits;
  std::vector<std::string> lines = lines_of(file);
  const auto last = std::find_if(lines.rbegin(), lines.rend(), [name](const std::string& line) {
    const auto found = assignment_in(line);
    return found && found->first == name;
  });
  (last == lines.rend() ? lines.emplace_back() : *last) =
      std::string{name} + '=' + in_quotes(value) + '\n';
  return joined(lines);
}

std::string with_setting(std::string_view toml, const Setting& setting, const Config& config) {
  using namespace file_edits;
  std::vector<std::string> lines = lines_of(toml);
  const std::string added = setting.name + " = " + toml_value(setting, config) + '\n';
  auto after = std::ranges::find_if(
      lines, [&](const std::string& line) { return begins_section(line, setting.section); });
  if (after == lines.end()) return joined(lines) + "\n[" + setting.section + "]\n" + added;
  for (auto line = after + 1; line != lines.end() && !content_of(*line).starts_with('['); ++line)
    if (content_of(*line).starts_with("# " + setting.name + " =")) after = line;
  lines.insert(after + 1, added);
  return joined(lines);
}

}  // namespace usher
