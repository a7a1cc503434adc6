// The translations of one language.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace usher {

struct Catalogue {
  static constexpr std::size_t text_bytes_max = 2'000;  // of what is matched

  std::map<std::string, std::string, std::less<>> messages;
  std::map<std::string, std::string, std::less<>> codes;  // for errors that no pattern fits
  // English and translation, the longest first. "{a}" stands for any text, which is copied, and
  // "{A}" for text that another pattern must translate. "{n}" takes only digits.
  std::vector<std::pair<std::string, std::string>> patterns;

  [[nodiscard]] std::optional<std::string> translated(std::string_view english,
                                                      int depth = 0) const;
};

[[nodiscard]] const Catalogue* catalogue_of(std::string_view language);  // null if there is none

// One JSON object with the files of catalogues/ by language. CMake generates it.
extern const std::string_view catalogues_json;

}  // namespace usher
