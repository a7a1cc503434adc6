// What a search matches: titles that contain every word of the query, in any order. A word may
// be any part of the title. Both sides are compared in folded form (base/text.hpp). Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace usher::search {

// The distinct words of a folded text, longest first.
[[nodiscard]] std::vector<std::string_view> distinct_words(std::string_view folded_text);

class Query {
 public:
  explicit Query(std::string_view text);

  // Folded. A query without words matches every title.
  [[nodiscard]] const std::vector<std::string>& words() const { return words_; }
  [[nodiscard]] bool matches(std::string_view title) const;
  [[nodiscard]] bool matches_folded(std::string_view folded_title) const;

 private:
  std::vector<std::string> words_;
};

}  // namespace usher::search
