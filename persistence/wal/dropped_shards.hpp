// The tombstones of a partial store, and the keys that a purge deletes.
// See "Partial stores" in docs/internals/journal_format.md.
#pragma once

#include <array>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

// Values of a tombstone. Any value but the second means that the purge has to run again.
inline constexpr std::string_view tombstone_purging = "purging";
inline constexpr std::string_view tombstone_purged = "purged";

// In these, a shard is one range of keys.
inline constexpr std::array families_by_shard{Family::journal, Family::streams, Family::snapshots,
                                              Family::reminders};

// The shard's keys in `meta`, except for its tombstone.
[[nodiscard]] std::vector<std::string> meta_keys_of(ShardNumber shard);

// The shards without a tombstone. Empty if the store has no format yet.
[[nodiscard]] std::expected<ShardSet, StorageError> shards_held_by(const Store& store);

[[nodiscard]] bool has_shard(const ShardSet& shards, std::uint64_t shard);
// "0-21, 40", or "none".
[[nodiscard]] std::string shard_ranges(const ShardSet& shards);

}  // namespace usher
