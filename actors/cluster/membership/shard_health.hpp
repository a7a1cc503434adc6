// Compares where shards are with where the metadata wants them. Pure.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/membership/founding.hpp"

namespace usher {

// What one node knows about the running cluster. It may be a second or two old.
struct ClusterFacts {
  std::vector<ShardStatus> shards;
  ReplicaSet connected = {};  // this node included
  // By node number. A report outlives its session, until the next one begins.
  std::array<std::optional<NodeReport>, nodes_max + 1> reports = {};
  std::vector<ShardNumber> stored = std::vector<ShardNumber>(nodes_max + 1);  // likewise

  [[nodiscard]] ShardNumber shard_count() const { return static_cast<ShardNumber>(shards.size()); }
  // 0 if the node has not reported it.
  [[nodiscard]] Offset records(NodeNumber node, ShardNumber shard) const;
  [[nodiscard]] bool have_all_reported() const;  // of the connected nodes
  // By number - 1.
  [[nodiscard]] std::vector<bool> are_connected() const;
};

[[nodiscard]] std::vector<NodeNumber> nodes_in(ReplicaSet nodes);
[[nodiscard]] bool has_quorum(ReplicaSet voters, ReplicaSet available);

// The nodes that are not leaving, learners included.
[[nodiscard]] ReplicaSet remaining_nodes(const Standing& cluster);
// The nodes that should hold the shard, and those of them that should vote.
[[nodiscard]] ReplicaSet target_of(const Standing& cluster, ShardNumber shard);
[[nodiscard]] ReplicaSet target_voters(const Standing& cluster, ShardNumber shard);

struct ShardHealth {
  ReplicaSet voters;   // the target's, until a leader has reported
  ReplicaSet healthy;  // the voters that are reachable and caught up
  bool is_moving = false;
  bool is_under_replicated = false;
};
[[nodiscard]] std::vector<ShardHealth> shard_health(const Standing& cluster,
                                                    const ClusterFacts& facts);

// The nodes whose loss would cost some shard its quorum.
[[nodiscard]] ReplicaSet critical_nodes(const std::vector<ShardHealth>& shards);
// Whether every shard that the node votes in has a quorum without it.
[[nodiscard]] bool is_dispensable(NodeNumber node, const std::vector<ShardHealth>& shards);

// The remaining members of the shards that have not finished removing a leaving node.
[[nodiscard]] ReplicaSet removal_awaits(const Standing& cluster, const ClusterFacts& facts,
                                        NodeNumber leaving);

}  // namespace usher
