// The searchable titles of one shard, in as many segments as they need. Pure.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "actors/market/search/segment.hpp"

namespace usher::search {

class TitleIndex {
 public:
  [[nodiscard]] std::size_t size() const;
  [[nodiscard]] std::size_t bytes() const;

  // Replaces the entry with the same id, if there is one.
  void put(const SortKey& key, std::string_view title);
  void erase(std::string_view id);
  void collect(Collector& collector) const;

 private:
  std::vector<Segment> segments_;  // oldest first
};

}  // namespace usher::search
