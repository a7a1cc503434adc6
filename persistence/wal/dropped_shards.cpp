#include "persistence/wal/dropped_shards.hpp"

#include <algorithm>
#include <format>

#include "persistence/key_layout.hpp"

namespace usher {

std::vector<std::string> meta_keys_of(ShardNumber shard) {
  return {keys::tail(shard), keys::promise(shard), keys::members(shard), keys::copied_part(shard),
          keys::underived(shard)};
}

std::expected<ShardSet, StorageError> shards_held_by(const Store& store) {
  const auto count = Journal::stored_shard_count(store);
  if (!count) return std::unexpected(StorageError::corrupt);
  ShardSet held;
  for (ShardNumber shard = 0; shard < count->value_or(0); ++shard) {
    const auto tombstone = store.get(Family::meta, keys::tombstone(shard));
    if (!tombstone) return std::unexpected(tombstone.error());
    if (!*tombstone) held.push_back(shard);
  }
  return held;
}

bool has_shard(const ShardSet& shards, std::uint64_t shard) {
  return std::binary_search(shards.begin(), shards.end(), shard);
}

std::string shard_ranges(const ShardSet& shards) {
  std::string text;
  for (std::size_t first = 0; first < shards.size();) {
    std::size_t last = first;
    while (last + 1 < shards.size() && shards[last + 1] == shards[last] + 1) ++last;
    text += std::format("{}{}", text.empty() ? "" : ", ", shards[first]);
    if (last > first) text += std::format("-{}", shards[last]);
    first = last + 1;
  }
  return text.empty() ? "none" : text;
}

}  // namespace usher
