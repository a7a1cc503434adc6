#include "actors/market/search/collector.hpp"

#include <algorithm>
#include <utility>

namespace usher::search {
namespace {

auto list_order_of(const Window& window) {
  return [&window](const SortKey& a, const SortKey& b) {
    return window.precedes(a.by(window.sort), b.by(window.sort));
  };
}

}  // namespace

Collector::Collector(const Query& query, const Window& window) : query_(query), window_(window) {
  INVARIANT(window.limit > 0);
  for (const Width width : all_widths) {
    auto& bits = bits_[static_cast<std::size_t>(width)];
    for (const std::string& word : query.words())
      for_each_signature_bit(word, width, [&](std::uint32_t bit) { bits.push_back(bit); });
    std::sort(bits.begin(), bits.end());
    bits.erase(std::unique(bits.begin(), bits.end()), bits.end());
  }
}

std::optional<std::string_view> Collector::cutoff() const {
  if (heap_.size() < window_.limit) return std::nullopt;
  return heap_.front().by(window_.sort);
}

bool Collector::offer(const SortKey& key, std::string_view folded_title) {
  const std::string_view position = key.by(window_.sort);
  const auto last = cutoff();
  if (last && !window_.precedes(position, *last)) return false;
  if (!window_.starts_before(position) || !query_.matches_folded(folded_title)) return true;
  if (last) {
    std::pop_heap(heap_.begin(), heap_.end(), list_order_of(window_));
    heap_.pop_back();
  }
  heap_.push_back(key);
  std::push_heap(heap_.begin(), heap_.end(), list_order_of(window_));
  return true;
}

std::vector<SortKey> Collector::take() {
  std::sort_heap(heap_.begin(), heap_.end(), list_order_of(window_));
  return std::exchange(heap_, {});
}

}  // namespace usher::search
