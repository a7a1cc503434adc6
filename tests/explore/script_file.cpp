#include "tests/explore/script_file.hpp"

#include <sstream>
#include <string_view>

#include "base/byte_order_mark.hpp"
#include "tests/explore/whole_number.hpp"

namespace usher::explore {
namespace {

constexpr std::string_view opening = "usher schedule 1";
constexpr std::string_view end_name = "end";
constexpr std::size_t bytes_max = 16 << 20;

// Drops the spaces and carriage returns that an editor may leave at the end of a line.
bool read_line(std::istream& lines, std::string& line) {
  if (!std::getline(lines, line)) return false;
  line.erase(line.find_last_not_of(" \t\r") + 1);
  return true;
}

std::optional<std::uint32_t> number_in(std::string_view text) {
  const auto number = whole_number(text, the_end);
  return number ? std::optional{static_cast<std::uint32_t>(*number)} : std::nullopt;
}

// "17: 0 2", or "end:".
std::optional<Step> step_in(const std::string& line) {
  const auto colon = line.find(':');
  const auto name = line.substr(0, colon);
  const auto number = name == end_name ? std::optional{the_end} : number_in(name);
  if (!number) return std::nullopt;
  Step step{*number, {}};
  std::istringstream rest{line.substr(colon + 1)};
  for (std::string word; rest >> word;) {
    const auto turn = number_in(word);
    if (!turn) return std::nullopt;
    step.turns.push_back(*turn);
  }
  return step;
}

}  // namespace

std::string to_text(const ScriptFile& file) {
  std::string text{opening};
  text += '\n';
  for (const auto& [name, value] : file.header) text += name + " = " + value + '\n';
  for (const Step& step : file.script) {
    text += step.number == the_end ? std::string{end_name} : std::to_string(step.number);
    text += ':';
    std::size_t turns = step.turns.size();
    while (turns > 0 && step.turns[turns - 1] == 0) --turns;
    for (std::size_t i = 0; i < turns; ++i) text += ' ' + std::to_string(step.turns[i]);
    text += '\n';
  }
  return text;
}

std::expected<ScriptFile, std::string> parse_script(const std::string& text) {
  if (text.size() > bytes_max) return std::unexpected(std::string{"it is longer than 16 MiB"});
  std::istringstream lines{std::string{without_bom(text)}};
  ScriptFile file;
  std::string line;
  if (!read_line(lines, line) || line != opening)
    return std::unexpected("line 1 is not \"" + std::string{opening} + "\"");
  for (std::size_t number = 2; read_line(lines, line); ++number) {
    const auto fail = [&](const std::string& why) {
      return std::unexpected("line " + std::to_string(number) + " " + why);
    };
    if (line.empty() || line[0] == '#') continue;
    if (const auto sign = line.find(" = "); sign != std::string::npos && file.script.empty()) {
      file.header[line.substr(0, sign)] = line.substr(sign + 3);
      continue;
    }
    auto step = step_in(line);
    if (!step) return fail("is neither \"NAME = VALUE\" nor \"STEP: TURN...\"");
    if (!file.script.empty() && file.script.back().number == the_end)
      return fail("stands behind the end");
    file.script.push_back(*std::move(step));
  }
  return file;
}

}  // namespace usher::explore
