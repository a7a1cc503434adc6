#include "cli/setup/questions.hpp"

#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <optional>
#include <stdexcept>
#include <utility>

#include "base/byte_order_mark.hpp"
#include "base/text.hpp"

namespace usher::cli {
namespace questions {
namespace {

constexpr std::size_t answer_bytes_max = 1'024;

// nullopt at the end of the input. Of a long line it keeps just enough to show that.
std::optional<std::string> typed(const Question& question) {
  termios shown{};
  const bool hides = question.is_secret && ::tcgetattr(STDIN_FILENO, &shown) == 0;
  termios hidden = shown;
  hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
  if (hides) ::tcsetattr(STDIN_FILENO, TCSANOW, &hidden);
  const std::string hint = question.otherwise.empty() ? "" : " [" + question.otherwise + ']';
  std::fprintf(stderr, "%s%s: ", question.text.c_str(), hint.c_str());
  std::string line;
  int c = std::getchar();
  for (; c != EOF && c != '\n'; c = std::getchar())
    if (line.size() <= answer_bytes_max) line += static_cast<char>(c);
  if (hides) ::tcsetattr(STDIN_FILENO, TCSANOW, &shown);
  if (hides || c == EOF || ::isatty(STDIN_FILENO) == 0) std::fputc('\n', stderr);
  if (c == EOF && line.empty()) return std::nullopt;
  if (line.ends_with('\r')) line.pop_back();
  return std::string{without_bom(line)};
}

std::string fault_of(const Question& question, std::string& answer) {
  if (!question.is_secret) answer = std::string{trimmed(answer)};
  if (answer.empty()) answer = question.otherwise;
  if (answer.empty()) return question.is_optional ? "" : "needs an answer";
  if (answer.size() > answer_bytes_max) return "is longer than 1,024 bytes";
  if (std::ranges::any_of(answer, [](char c) { return static_cast<unsigned char>(c) < ' '; }))
    return "must not have a control character";
  return question.check ? question.check(answer) : "";
}

}  // namespace
}  // namespace questions

std::string Interview::answer(const Question& question, std::string given) {
  bool asks = given.empty() && (has_asked_ || !question.is_optional);
  for (;;) {
    if (asks) {
      has_asked_ = true;
      auto line = questions::typed(question);
      asks = line && ::isatty(STDIN_FILENO) != 0;
      given = std::move(line).value_or("");
    }
    const std::string fault = questions::fault_of(question, given);
    if (fault.empty()) return given;
    if (!asks) throw std::runtime_error(question.source + ' ' + fault);
    std::fprintf(stderr, "This %s.\n", fault.c_str());
  }
}

}  // namespace usher::cli
