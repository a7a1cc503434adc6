// A complete store on this node, collected from a cluster in which no node holds every shard.
// Everything here blocks.
#pragma once

#include <expected>
#include <filesystem>
#include <memory>
#include <string>

#include "persistence/journal/shard_sources.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"

namespace usher {

struct Runtime;

// False if the node's own store has every shard, and its feed.
[[nodiscard]] bool needs_collecting(const Runtime& runtime);

// Creates or updates the store in `folder`. One that has another history is discarded.
[[nodiscard]] std::expected<std::unique_ptr<RocksdbStore>, std::string> collect_store(
    const Runtime& runtime, const ShardSources& sources, const std::filesystem::path& folder);

// Adds an ordinary backup with every acknowledged write, as one consistent cut. The collected store
// stays in the backup folder, so the next backup transfers and stores only what is new.
[[nodiscard]] std::expected<BackupMade, std::string> back_up_cluster(
    const Runtime& runtime, const std::filesystem::path& backups, unsigned kept_max);

}  // namespace usher
