#include <algorithm>
#include <array>

#include "actors/runtime/placement/homes.hpp"

namespace usher {
namespace {

struct Copyset {
  ReplicaSet nodes;
  ShardSet shards;
  ReplicaSet leaders;
  bool can_grow = true;
};
using Copysets = std::vector<Copyset>;
using LeaderLoads = std::array<std::size_t, nodes_max + 1>;

Copysets copysets_in(const ReplicaMap& targets) {
  Copysets sets;
  for (std::size_t shard = 0; shard < targets.size(); ++shard) {
    auto set = std::ranges::find(sets, targets[shard], &Copyset::nodes);
    if (set == sets.end()) set = sets.insert(set, {targets[shard], {}, {}});
    set->shards.push_back(static_cast<ShardNumber>(shard));
  }
  return sets;
}

// Bipartite matching by augmenting paths: a node may leave a copyset that finds a replacement.
bool add_leader(Copysets& sets, Copyset& set, ReplicaSet& untried) {
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (!set.nodes[node] || set.leaders[node] || !untried[node]) continue;
    untried.reset(node);
    const auto former =
        std::ranges::find_if(sets, [node](const Copyset& other) { return other.leaders[node]; });
    if (former != sets.end()) {
      if (!add_leader(sets, *former, untried)) continue;
      former->leaders.reset(node);
    }
    set.leaders.set(node);
    return true;
  }
  return false;
}

// Gives copysets leaders in proportion to their shards, by the Sainte-Lague method.
void apportion_leaders(Copysets& sets, ReplicaSet eligible) {
  const auto claim = [](const Copyset& set) {
    const auto divisor = static_cast<double>(2 * set.leaders.count() + 1);
    return set.can_grow ? static_cast<double>(set.shards.size()) / divisor : 0.0;
  };
  while (std::ranges::any_of(sets, &Copyset::can_grow)) {
    Copyset& next = *std::ranges::max_element(sets, {}, claim);
    ReplicaSet untried = eligible;
    next.can_grow = add_leader(sets, next, untried);
  }
}

NodeNumber least_loaded(ReplicaSet nodes, const LeaderLoads& loads) {
  NodeNumber best = 0;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (nodes[node] && (best == 0 || loads[node] < loads[best])) best = node;
  return best;
}

}  // namespace

std::vector<NodeNumber> copyset_leaders(const ReplicaMap& targets, ReplicaSet eligible) {
  Copysets sets = copysets_in(targets);
  apportion_leaders(sets, eligible);
  std::vector<NodeNumber> leaders(targets.size());
  LeaderLoads loads{};
  for (const Copyset& set : sets)
    for (const ShardNumber shard : set.shards)
      ++loads[leaders[shard] = least_loaded(set.leaders, loads)];

  // Uneven layouts: copysets without a leader of their own, and nodes with too many shards.
  for (bool has_moved = true; has_moved;) {
    has_moved = false;
    for (std::size_t shard = 0; shard < targets.size(); ++shard) {
      NodeNumber& leader = leaders[shard];
      const NodeNumber other = least_loaded(targets[shard] & eligible, loads);
      if (other == 0 || (leader != 0 && loads[leader] <= loads[other] + 1)) continue;
      --loads[leader];
      ++loads[leader = other];
      has_moved = true;
    }
  }
  return leaders;
}

}  // namespace usher
