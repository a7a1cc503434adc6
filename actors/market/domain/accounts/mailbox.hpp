// Which addresses reach the same person.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace usher {

// A normalised address without its +tag, and without the dots that Gmail ignores. Use it to count
// aliases together. It grants no access, because some providers deliver them to different people.
[[nodiscard]] inline std::string without_alias(std::string_view address) {
  const auto at = std::min(address.rfind('@'), address.size());
  const std::string_view domain = address.substr(at);
  const bool is_gmail = domain == "@gmail.com" || domain == "@googlemail.com";
  std::string name{address.substr(0, std::min(at, address.find('+')))};
  std::erase_if(name, [&](char c) { return c == '"' || c == '\\' || (is_gmail && c == '.'); });
  return name.append(is_gmail ? "@gmail.com" : domain);
}

}  // namespace usher
