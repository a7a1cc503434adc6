// Decides which nodes hold each shard. Pure and deterministic.
//
// The shards are written in a row once per replica, and the row is cut into one run per node. This
// gives few distinct replica sets (copysets), so a leader's batches go to few followers and most
// pairs of failures stop no shard. The nodes of a zone get adjacent runs, which bounds the zone's
// replicas of any shard. Of all such layouts, the planner takes the one that copies least.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "actors/runtime/shard_directory.hpp"

namespace usher {

struct PlannedNode {
  NodeNumber node = 0;
  std::string zone = {};
  bool is_drained = false;  // gets only the replicas that no other node can take
  bool operator==(const PlannedNode&) const = default;
};

struct PlanRequest {
  ShardNumber shard_count = 0;
  std::size_t replicas = 0;                     // lowered to the number of nodes
  std::vector<PlannedNode> nodes;               // at least one
  std::map<ShardNumber, NodeNumber> pins = {};  // ignored if the node is absent or drained
  bool operator==(const PlanRequest&) const = default;
};

// The most replicas of one shard that a zone gets: a minority, if the nodes allow it.
[[nodiscard]] std::size_t replicas_per_zone(const std::vector<PlannedNode>& nodes,
                                            std::size_t replicas);

// `held` says who has the data now, and `planned` is the previous
// plan, which may be partly copied. Either may be empty.
[[nodiscard]] ReplicaMap plan_placement(const PlanRequest& request, const ReplicaMap& held,
                                        const ReplicaMap& planned);

}  // namespace usher
