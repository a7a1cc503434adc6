#include "actors/runtime/placement/leader_reports.hpp"

#include <utility>

namespace usher {

void LeaderReports::hear(NodeNumber from, const LeaderReport& report) {
  Node& node = nodes_[from];
  node.silent_ticks = 0;
  if (node.is_connected && node.last == report) return;
  lose(from);
  node = {true, 0, report};
  for (const ShardReport& one : report.shards)
    if (one.shard < shards_.size() && one.term >= of(one.shard).term)
      shards_[one.shard] = {from, one};
}

void LeaderReports::lose(NodeNumber node) {
  nodes_[node].is_connected = false;
  for (Shard& shard : shards_)
    if (shard.leader == node) shard.leader = 0;
  has_changed_ = true;
}

void LeaderReports::tick() {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (++nodes_[node].silent_ticks == silence_ticks_max) lose(node);
}

bool LeaderReports::take_change() { return std::exchange(has_changed_, false); }

ReplicaSet LeaderReports::down() const {
  ReplicaSet nodes;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    nodes[node] = nodes_[node].silent_ticks >= silence_ticks_max;
  return nodes;
}

ShardDirectory::View LeaderReports::view(const Replicas& stores, const ReplicaMap& targets) const {
  ShardDirectory::View made;
  made.holders = targets;
  for (const Shard& shard : shards_) {
    const ShardReport& report = shard.report;
    const auto nodes_of = [&](const std::vector<ReplicaId>& replicas) {
      ReplicaSet nodes;
      for (const ReplicaId replica : replicas)
        for (const Replica& store : stores)
          if (is_on_store(replica, store.id, report.config.map_version))
            nodes.set(node_of(replica));
      return nodes;
    };
    const ReplicaSet voters = nodes_of(report.config.members.voters);
    made.shards.push_back({shard.leader, voters, nodes_of(report.config.members.learners),
                           report.current, report.map_version, report.is_on_target,
                           report.is_confirmed});
    if (targets.empty() || voters.none()) continue;
    // Without a leader the report may predate a move.
    ReplicaSet& holders = made.holders[report.shard];
    holders = shard.leader != 0 ? voters : voters | holders;
  }
  for (NodeNumber node = 1; node <= nodes_max; ++node) made.stored[node] = nodes_[node].last.stored;
  return made;
}

}  // namespace usher
