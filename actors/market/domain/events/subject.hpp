// The names under which the shop tells of what happened ("ticket:created"), and patterns of them.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace usher {

// Every subject that there is.
inline constexpr std::array<std::string_view, 9> all_subjects = {
    "ticket:created",  "ticket:updated",      "order:created",
    "order:cancelled", "expiration:complete", "payment:created",
    "refund:updated",  "dispute:updated",     "payout:updated"};

// A pattern is a subject, all of one kind ("ticket:*"), or "*". Of two patterns: the one takes
// everything that the other does.
[[nodiscard]] constexpr bool covers(std::string_view pattern, std::string_view subject) {
  if (pattern == "*") return true;
  if (!pattern.ends_with(":*")) return pattern == subject;
  return subject.starts_with(pattern.substr(0, pattern.size() - 1));
}
[[nodiscard]] inline bool covers(const std::vector<std::string>& patterns,
                                 std::string_view subject) {
  return std::any_of(patterns.begin(), patterns.end(),
                     [&](const std::string& pattern) { return covers(pattern, subject); });
}

// One that could ever match.
[[nodiscard]] inline bool is_pattern(std::string_view text) {
  return std::any_of(all_subjects.begin(), all_subjects.end(),
                     [&](std::string_view subject) { return covers(text, subject); });
}

}  // namespace usher
