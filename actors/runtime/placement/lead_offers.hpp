// Leads that were offered to their homes, and what came of it. A shard takes no writes while its
// lead is on offer, and a node whose disk needs longer than an election may last never takes one.
// So who has taken none is left alone: for twice as long each time.
//
// Pure; belongs to a replicator. One thread.
#pragma once

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "actors/runtime/peers.hpp"
#include "persistence/journal.hpp"

namespace usher {

class LeadOffers {
 public:
  static constexpr unsigned rest_max = 32;  // looks

  void made(ShardNumber shard, NodeNumber to) { nodes_[to].offered.push_back(shard); }
  [[nodiscard]] bool rests(NodeNumber node) const {
    const auto known = nodes_.find(node);
    return known != nodes_.end() && known->second.rests_for > 0;
  }
  // Each second, before offers are made. `leader_of(shard)` gives a NodeNumber.
  template <class LeaderOf>
  void look(LeaderOf leader_of) {
    for (auto& [number, node] : nodes_) {
      if (node.rests_for > 0) --node.rests_for;
      const auto offered = std::exchange(node.offered, {});
      if (offered.empty()) continue;
      const bool has_taken = std::ranges::count(offered, number, leader_of) > 0;
      node.rests_for = has_taken ? 0 : node.next_rest;
      node.next_rest = has_taken ? 0 : std::clamp(2 * node.next_rest, 1u, rest_max);
    }
  }

 private:
  struct Node {
    std::vector<ShardNumber> offered;  // since the last look
    unsigned rests_for = 0;
    unsigned next_rest = 0;  // once is chance
  };
  std::map<NodeNumber, Node> nodes_;
};

}  // namespace usher
