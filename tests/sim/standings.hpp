// What the nodes of a simulated cluster know of who belongs to it, and what operators may say of
// that: the product's rules (actors/cluster), as its switchboard applies them, without sockets.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "actors/cluster/membership/proposal.hpp"
#include "tests/sim/cluster_parts.hpp"

namespace usher::sim {

// Who has a store, and no place in the cluster yet.
struct Newcomer {
  NodeNumber node =
      0;  // whose disk was lost; 0: of a further one, or of one that was not there at first
  std::string address;
  StoreId store = 0;
  std::string zone;
};

class Standings {
 public:
  // `nodes`: how many founded the cluster.
  Standings(const Network& network, NodeNumber nodes) : network_(network), nodes_(nodes) {}

  // Sessions begin where both sides may have one, and end when they were silent for a second; in
  // them nodes tell each other what they know.
  using SetSession = std::function<void(Member&, Member&, bool is_open)>;
  void look_at_sessions(Members& members, DurationMs now_ms, const SetSession& set_session);

  // Of a node that founded it, and of all of them.
  [[nodiscard]] Standing first(NodeNumber node, ClusterId cluster) const;

  [[nodiscard]] ClusterFacts facts(const Member& at) const;
  // One step of the node's metadata log, as in ClusterPart::tend_metadata(). Returns whether the
  // node has read a new revision from shard 0.
  static bool step_log(Member& member, const ClusterFacts& facts);
  // One step of an operator's change, as in Switchboard::propose(). The proposal may be lost on its
  // way to the leader of shard 0. nullopt: there is no outcome yet.
  std::optional<Answered<NodeNumber>> propose(Proposal& proposal, const Member& at,
                                              Members& members,
                                              const std::vector<Newcomer>& newcomers,
                                              DurationMs now_ms, Dice& dice) const;
  // In how many shards each votes, by number - 1, as that node shows it.
  [[nodiscard]] std::vector<std::size_t> votes(const Member& at) const;
  [[nodiscard]] NodesSeen seen_by(const Member& at, const std::vector<Newcomer>& newcomers) const;
  [[nodiscard]] bool is_connected(const Member& at, NodeNumber node) const;
  [[nodiscard]] static std::string address_of(const Standing& standing, NodeNumber node);

 private:
  // False: there must be no session.
  static bool greet(Member& one, Member& other);
  static bool tell(Member& one, Member& other);
  static void hear(Member& member, const Member& other);
  static void keep(Member& member, Standing standing);

  const Network& network_;
  const NodeNumber nodes_;
  std::map<Network::Pair, DurationMs> silent_since_;
};

}  // namespace usher::sim
