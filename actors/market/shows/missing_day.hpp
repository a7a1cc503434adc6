// Tells a day that the calendar lacks, such as 2027-02-30, from a text in the wrong form.
#pragma once

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>

namespace usher {

// The text may go on after the date.
[[nodiscard]] inline bool begins_with_missing_day(std::string_view text) {
  constexpr std::string_view form = "0000-00-00";
  const auto form_of = [](char c) { return c >= '0' && c <= '9' ? '0' : c; };
  const std::string date{text.substr(0, form.size())};
  if (!std::ranges::equal(date, form, {}, form_of)) return false;
  const std::chrono::year year{std::stoi(date)};
  return !(year / std::stoi(date.substr(5)) / std::stoi(date.substr(8))).ok();
}

}  // namespace usher
