// Replaces the replicas of lost nodes in a fleet: what the leader of a meta group would order. The
// steps of each group are the product's (next_change, actors/runtime/placement/members.hpp). Orders
// arrive at once, and a new replica gets the whole log, which is short.
#pragma once

#include <list>
#include <map>
#include <vector>

#include "tests/consensus/fleet.hpp"

namespace usher::consensus::sim {

class Repair {
 public:
  // `moves_at_once`: how many new replicas one node takes in at a time.
  Repair(Fleet& fleet, const Placement& wanted, int moves_at_once);

  void look();  // at most one change for each group that is being repaired
  [[nodiscard]] bool is_done() const { return waiting_.empty() && running_.empty(); }
  [[nodiscard]] u64 moves() const { return moves_; }  // that were begun

 private:
  struct Job {
    GroupNr group = 0;
    std::vector<ReplicaId> wanted{};  // until it begins, those that stay
    std::vector<int> targets{};       // the nodes of the new ones
  };

  bool try_to_begin(Job& job);
  bool try_to_end(const Job& job);

  Fleet& fleet_;
  int moves_at_once_;
  std::list<Job> waiting_, running_;
  std::map<int, int> coming_;  // by node
  u64 moves_ = 0;
};

}  // namespace usher::consensus::sim
