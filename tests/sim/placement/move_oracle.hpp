// Watches every node's store after each of its turns, and checks the rules of replica moves.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "actors/runtime/placement/placement_map.hpp"
#include "tests/sim/cluster_parts.hpp"
#include "tests/sim/findings.hpp"

namespace usher::sim {

enum class MoveStage : std::uint8_t { added, opened, copying, copied, promoted, removed, dropped };

class MoveOracle {
 public:
  MoveOracle(Findings& findings, ShardNumber shard_count, NodeNumber founders);

  void see_revision(const Standing& standing);
  void observe(const Member& member);
  // Once all moves have ended: each node has all records of its shards, and nothing of the others.
  void check_holdings(const Member& member) const;

  [[nodiscard]] const ShardConfig& config(ShardNumber shard) const { return shards_[shard].config; }

  std::function<void(MoveStage, ShardNumber, NodeNumber)> on_stage;
  std::size_t voters_min = nodes_max, voters_max = 0;  // after any change
  std::size_t drops = 0;
  std::size_t returns = 0;  // of a shard to a store that had dropped it

 private:
  struct Shard {
    keys::ShardTail end;                              // the furthest that any replica has applied
    ShardConfig config;                               // at that point
    std::map<ReplicaId, consensus::Members> applied;  // by replica
    std::map<ReplicaId, std::vector<ReplicaId>> survivors;  // the voters after its removal
    std::set<ReplicaId> dropped;
  };
  struct Holding {
    ReplicaId id = 0;  // 0: not held
    LogIndex applied = 0;
    bool was_dropped = false;
  };

  void see_opened(ShardNumber shard, const Holding& holding);
  void see_applied(const Member& member, ShardNumber shard, ReplicaId replica);
  void see_change(ShardNumber shard, const ShardConfig& next);
  void see_dropped(ShardNumber shard, ReplicaId replica);
  void report(const char* rule, ShardNumber shard, ReplicaId replica, const char* what) const;

  Findings& findings_;
  std::vector<Shard> shards_;
  std::map<StoreId, std::vector<Holding>> stores_;
  std::map<std::uint64_t, PlacementMap> maps_;  // by version
};

}  // namespace usher::sim
