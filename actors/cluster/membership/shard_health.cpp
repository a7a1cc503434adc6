#include "actors/cluster/membership/shard_health.hpp"

#include <algorithm>

namespace usher {

Offset ClusterFacts::records(NodeNumber node, ShardNumber shard) const {
  const auto& report = reports[node];
  return report && shard < report->records.size() ? report->records[shard] : 0;
}

bool ClusterFacts::have_all_reported() const {
  for (const NodeNumber node : nodes_in(connected))
    if (!reports[node]) return false;
  return true;
}

std::vector<bool> ClusterFacts::are_connected() const {
  std::vector<bool> flags;
  for (NodeNumber node = 1; node <= nodes_max; ++node) flags.push_back(connected.test(node));
  return flags;
}

std::vector<NodeNumber> nodes_in(ReplicaSet nodes) {
  std::vector<NodeNumber> numbers;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (nodes.test(node)) numbers.push_back(node);
  return numbers;
}

bool has_quorum(ReplicaSet voters, ReplicaSet available) {
  return 2 * (voters & available).count() > voters.count();
}

ReplicaSet remaining_nodes(const Standing& cluster) {
  ReplicaSet nodes;
  for (std::size_t node = 1; node <= std::min<std::size_t>(cluster.stores.size(), nodes_max);
       ++node)
    nodes.set(node);
  for (const Placement& place : cluster.places)
    nodes.set(place.node, place.role != Role::leaving && place.role != Role::gone);
  return nodes;
}

ReplicaSet target_of(const Standing& cluster, ShardNumber shard) {
  const ReplicaMap& targets = cluster.layout.targets;
  return shard < targets.size() ? targets[shard] : remaining_nodes(cluster);
}

ReplicaSet target_voters(const Standing& cluster, ShardNumber shard) {
  ReplicaSet nodes = target_of(cluster, shard);
  for (const Placement& place : cluster.places)
    if (!has_vote(place.role)) nodes.reset(place.node);
  return nodes;
}

std::vector<ShardHealth> shard_health(const Standing& cluster, const ClusterFacts& facts) {
  std::vector<ShardHealth> shards(facts.shard_count());
  for (ShardNumber shard = 0; shard < facts.shard_count(); ++shard) {
    const ShardStatus& status = facts.shards[shard];
    const ReplicaSet wanted = target_voters(cluster, shard);
    const bool is_reported = status.voters.any();
    ShardHealth& health = shards[shard];
    health.voters = is_reported ? status.voters : wanted;
    health.healthy =
        health.voters & (is_reported && status.leader != 0 ? status.current : facts.connected);
    health.is_moving =
        status.map_version < cluster.layout.placed_at || (is_reported && !status.is_on_target);
    health.is_under_replicated = health.healthy.count() < wanted.count();
  }
  return shards;
}

ReplicaSet critical_nodes(const std::vector<ShardHealth>& shards) {
  ReplicaSet critical;
  for (const ShardHealth& shard : shards)
    if (shard.healthy.count() == shard.voters.count() / 2 + 1) critical |= shard.healthy;
  return critical;
}

bool is_dispensable(NodeNumber node, const std::vector<ShardHealth>& shards) {
  return std::all_of(shards.begin(), shards.end(), [node](ShardHealth shard) {
    return !shard.voters.test(node) || has_quorum(shard.voters, shard.healthy.reset(node));
  });
}

// A voter that has not stored the removal could still need the node to elect a leader.
ReplicaSet removal_awaits(const Standing& cluster, const ClusterFacts& facts, NodeNumber leaving) {
  ReplicaSet awaited;
  for (ShardNumber shard = 0; shard < facts.shard_count(); ++shard) {
    const ShardStatus& status = facts.shards[shard];
    const bool is_released = status.leader != 0 && status.is_confirmed &&
                             status.map_version >= cluster.layout.placed_at &&
                             !status.voters.test(leaving);
    if (!is_released) awaited |= status.voters | target_voters(cluster, shard);
  }
  return awaited & remaining_nodes(cluster);
}

}  // namespace usher
