// Computes the next revision of the cluster metadata. Pure. A revision takes effect only when
// shard 0 commits it directly after the one it was computed from (metadata_log.hpp).
#pragma once

#include <expected>
#include <optional>
#include <string>

#include "actors/cluster/membership/node_changes.hpp"
#include "actors/cluster/membership/shard_health.hpp"
#include "actors/runtime/placement/placement_map.hpp"

namespace usher {

// Whether shards are to be on only some of the nodes. False also if the zones cannot give each
// shard `replicas` voters with a minority in every zone: full replication with learners can.
[[nodiscard]] bool is_partially_replicated(const Standing& cluster);

// An operator's change with the placement that follows from it, or the reason for refusing it.
[[nodiscard]] std::expected<Changed, std::string> revise(const Standing& cluster,
                                                         const NodeChange& change,
                                                         const NodesSeen& seen, ClusterFacts facts);

// What needs no operator: the first revision, zones, and the ends of joins and removals.
// It depends on no memory, so any leader of shard 0 continues after a crash. nullopt: nothing.
[[nodiscard]] std::optional<Standing> reconcile(const Standing& cluster, const ClusterFacts& facts);

[[nodiscard]] PlacementMap placement_map_of(const Standing& cluster);

}  // namespace usher
