#include "actors/market/search/title_index.hpp"

#include <algorithm>
#include <string>

#include "base/text.hpp"

namespace usher::search {
namespace {

// Folding can turn one character into several words. Repeated words add no matches, so a long
// text keeps each word once.
std::string indexed_text_of(std::string_view title) {
  std::string text = folded(title);
  if (width_for(text) == Width::narrow) return text;
  std::string words;
  for (const std::string_view word : distinct_words(text)) words.append(word).push_back(' ');
  return words;
}

}  // namespace

std::size_t TitleIndex::size() const {
  std::size_t sum = 0;
  for (const Segment& segment : segments_) sum += segment.size();
  return sum;
}

std::size_t TitleIndex::bytes() const {
  std::size_t sum = 0;
  for (const Segment& segment : segments_) sum += segment.bytes();
  return sum;
}

void TitleIndex::put(const SortKey& key, std::string_view title) {
  erase(key.by(SortBy::id));
  const std::string text = indexed_text_of(title);
  const Width width = width_for(text);
  const auto open = std::find_if(segments_.begin(), segments_.end(), [&](const Segment& segment) {
    return segment.width() == width && segment.size() < Segment::entries_max;
  });
  (open != segments_.end() ? *open : segments_.emplace_back(width)).add(key, text);
}

void TitleIndex::erase(std::string_view id) {
  for (auto segment = segments_.begin(); segment != segments_.end(); ++segment) {
    if (!segment->erase(id)) continue;
    if (segment->size() == 0) segments_.erase(segment);
    return;
  }
}

// Starts with the segment most likely to hold the first matches: its cutoff prunes the others.
void TitleIndex::collect(Collector& collector) const {
  for (std::size_t i = 0; i < segments_.size(); ++i)
    segments_[collector.window().is_descending ? segments_.size() - 1 - i : i].collect(collector);
}

}  // namespace usher::search
