// What leaders broadcast about their shards, on each change and once a second. A node learns from
// these reports where to route requests for shards that it does not hold, which replicas to open,
// and which to drop.
//
// Pure; belongs to a replicator. One thread.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "actors/runtime/placement/placement_map.hpp"

namespace usher {

struct ShardReport {
  ShardNumber shard = 0;
  Epoch term = 0;
  ShardConfig config;  // applied, so it is committed
  // As in ShardStatus.
  std::uint64_t map_version = 0;
  ReplicaSet current;
  bool is_on_target = false;
  bool is_confirmed = false;
  bool operator==(const ShardReport&) const = default;
};

struct LeaderReport {
  ShardNumber stored = 0;           // ShardDirectory::View
  std::vector<ShardReport> shards;  // all that the sender leads
  bool operator==(const LeaderReport&) const = default;
};

class LeaderReports {
 public:
  static constexpr std::uint64_t silence_ticks_max = 60;  // then a node counts as down

  explicit LeaderReports(ShardNumber shard_count) : shards_(shard_count) {}

  void hear(NodeNumber from, const LeaderReport& report);  // the highest term wins
  void lose(NodeNumber node);
  void tick();
  // Whether view() may differ from what it was at the last call.
  [[nodiscard]] bool take_change();

  [[nodiscard]] const ShardReport& of(ShardNumber shard) const { return shards_[shard].report; }
  [[nodiscard]] NodeNumber leader_of(ShardNumber shard) const { return shards_[shard].leader; }
  [[nodiscard]] bool is_connected(NodeNumber node) const { return nodes_[node].is_connected; }
  [[nodiscard]] ReplicaSet down() const;
  // A replica on a store that is not among `stores` does not count as a member.
  [[nodiscard]] ShardDirectory::View view(const Replicas& stores, const ReplicaMap& targets) const;

 private:
  struct Shard {
    NodeNumber leader = 0;
    ShardReport report;
  };
  struct Node {
    bool is_connected = false;
    std::uint64_t silent_ticks = 0;
    LeaderReport last;
  };

  std::vector<Shard> shards_;
  std::array<Node, nodes_max + 1> nodes_{};
  bool has_changed_ = false;
};

}  // namespace usher
