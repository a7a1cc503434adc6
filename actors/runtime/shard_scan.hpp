// The part of a list that one replica reads. Pure.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

using ShardSet = std::vector<ShardNumber>;  // ascending, without duplicates

// A list function skips the shards that the scan does not cover, and reports the key of each entry
// that it returns. A default scan covers every shard and records nothing.
class ShardScan {
 public:
  struct Entry {
    std::string key;
    std::size_t rows = 1;  // consecutive rows of the page
  };

  ShardScan() = default;
  // Both must outlive the scan.
  ShardScan(const ShardSet& shards, std::vector<Entry>& entries)
      : shards_(&shards), entries_(&entries) {}

  [[nodiscard]] bool is_partial() const { return shards_ != nullptr; }
  [[nodiscard]] const ShardSet* shards() const { return shards_; }  // null: all
  [[nodiscard]] bool covers(ShardNumber shard) const {
    return !shards_ || std::binary_search(shards_->begin(), shards_->end(), shard);
  }
  // This scan's part of a budget for all shards.
  [[nodiscard]] std::size_t share_of(std::size_t budget, ShardNumber shard_count) const {
    return shards_ ? std::max<std::size_t>(1, budget * shards_->size() / shard_count) : budget;
  }

  // In list order. An entry counts once towards the page's limit, however many rows it has.
  void add_entry(std::string_view key, std::size_t rows = 1) const {
    if (entries_) entries_->push_back({std::string{key}, rows});
  }
  void set_rows(std::size_t entry, std::size_t rows) const {
    if (entries_) entries_->at(entry).rows = rows;
  }

 private:
  const ShardSet* shards_ = nullptr;
  std::vector<Entry>* entries_ = nullptr;
};

}  // namespace usher
