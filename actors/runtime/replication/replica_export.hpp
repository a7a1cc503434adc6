// Lets one node read the replicas of the others outside Raft, for a backup or a forced recovery.
#pragma once

#include <cstdint>
#include <string>

#include "actors/runtime/routing/ask_frames.hpp"
#include "actors/runtime/runtime.hpp"
#include "persistence/journal/shard_sources.hpp"

namespace usher {

enum class ExportScope : std::uint8_t {
  acknowledged,  // after a read fence, so a shard without a quorum is missing
  surviving,     // whatever is on a disk, including entries not known to be committed
};

// The most advanced replica of each shard among the reachable nodes. This call and the sources
// block, so no actor or I/O thread may use them.
[[nodiscard]] ShardSources cluster_sources(const Runtime& runtime, ExportScope scope);

// Every acknowledged write, and no record without the records that led to it in other shards. A
// shard without a quorum is missing. It also works on a standalone node.
[[nodiscard]] std::expected<ShardSources, std::string> consistent_cut(const Runtime& runtime);

void answer_replica_export(const Runtime& runtime, const std::string& question,
                           Callback<Told> done);

}  // namespace usher
