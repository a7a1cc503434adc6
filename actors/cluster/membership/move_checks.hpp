// Refuses changes whose replica moves would endanger a quorum or overfill a disk. Pure.
#pragma once

#include <optional>
#include <string>

#include "actors/cluster/membership/node_changes.hpp"
#include "actors/cluster/membership/shard_health.hpp"

namespace usher {

// Both return the reason for the operator, or nullopt. A node that has a new store in `after`
// counts as connected and empty.
[[nodiscard]] std::optional<std::string> quorum_risk(const Standing& before, const Standing& after,
                                                     const NodeChange& change,
                                                     const ClusterFacts& facts);
[[nodiscard]] std::optional<std::string> disk_risk(const Standing& before, const Standing& after,
                                                   const ClusterFacts& facts);

}  // namespace usher
