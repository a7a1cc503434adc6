// One running search: its query, and the first matches in list order found so far. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "actors/market/search/query.hpp"
#include "actors/market/search/signature.hpp"
#include "actors/market/search/sort_key.hpp"

namespace usher::search {

class Collector {
 public:
  // Both must outlive the collector.
  Collector(const Query& query, const Window& window);

  [[nodiscard]] const Window& window() const { return window_; }
  // The query's signature.
  [[nodiscard]] const std::vector<std::uint32_t>& bits(Width width) const {
    return bits_[static_cast<std::size_t>(width)];
  }
  // Once the window is full: its last key. Only keys before it can still enter.
  [[nodiscard]] std::optional<std::string_view> cutoff() const;

  // Keeps the ticket if it matches and lies in the window. False: it is past the cutoff.
  bool offer(const SortKey& key, std::string_view folded_title);
  // The matches in list order.
  [[nodiscard]] std::vector<SortKey> take();

 private:
  const Query& query_;
  const Window& window_;
  std::array<std::vector<std::uint32_t>, all_widths.size()> bits_;
  std::vector<SortKey> heap_;  // the last in list order is on top
};

}  // namespace usher::search
