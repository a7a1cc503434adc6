// The first step of forcing a cluster in which no node holds every shard: this node collects each
// shard's most advanced surviving replica, or else its latest backup. No shard is ever left empty.
#pragma once

#include <expected>
#include <filesystem>
#include <optional>
#include <string>

#include "persistence/journal/shard_sources.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"

namespace usher {

struct Runtime;

struct SalvagePlan {
  ShardSources survivors;
  std::filesystem::path backups;
  std::optional<BackupInfo> backup;  // for the shards without a survivor
  std::string loss;                  // for the operator
};

// Both block.
[[nodiscard]] std::expected<SalvagePlan, std::string> plan_salvage(
    const Runtime& runtime, const std::filesystem::path& backups);
// Leaves a complete store in salvaged_store(data), or nothing.
[[nodiscard]] std::expected<void, std::string> salvage(const Runtime& runtime,
                                                       const SalvagePlan& plan,
                                                       const std::filesystem::path& data);

// finish_forcing() moves it into place.
[[nodiscard]] std::filesystem::path salvaged_store(const std::filesystem::path& data);

}  // namespace usher
