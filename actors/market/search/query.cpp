#include "actors/market/search/query.hpp"

#include <algorithm>

#include "base/text.hpp"

namespace usher::search {

std::vector<std::string_view> distinct_words(std::string_view folded_text) {
  std::vector<std::string_view> words;
  for (std::size_t begin = 0; begin < folded_text.size();) {
    const std::size_t end = std::min(folded_text.find(' ', begin), folded_text.size());
    if (end > begin) words.push_back(folded_text.substr(begin, end - begin));
    begin = end + 1;
  }
  std::sort(words.begin(), words.end(), [](std::string_view a, std::string_view b) {
    return a.size() != b.size() ? a.size() > b.size() : a < b;
  });
  words.erase(std::unique(words.begin(), words.end()), words.end());
  return words;
}

Query::Query(std::string_view text) {
  const std::string folded_text = folded(text);
  for (const std::string_view word : distinct_words(folded_text)) words_.emplace_back(word);
}

bool Query::matches(std::string_view title) const { return matches_folded(folded(title)); }

bool Query::matches_folded(std::string_view folded_title) const {
  return std::all_of(words_.begin(), words_.end(),
                     [&](const std::string& word) { return folded_title.contains(word); });
}

}  // namespace usher::search
