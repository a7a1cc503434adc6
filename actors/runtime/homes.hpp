// Where a cluster's shards are at home: who leads each of them when all is well.
//
// One node leads all, as long as it has processor time to spare. Then what is asked has one way
// less to go, and the logs of all shards travel and are synced together: three nodes need a quarter
// less time for a reservation than where each leads its share (docs/decisions/0032). When that node
// is busy, each leads its share. An operator may want that at all times, or a shard at a certain
// node.
//
// The first node that is there and fit decides, and tells the others each second. If each decided
// for itself, two of them could send a lead to and fro. Nothing that counts hangs on it: until all
// have heard, a lead may move once more than it had to.
//
// Pure; belongs to a replicator. One thread.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "actors/runtime/peers.hpp"
#include "actors/runtime/roles.hpp"
#include "persistence/journal.hpp"

namespace usher {

// What a node says of itself.
struct HomeWord {
  std::uint8_t busy = 0;    // how much of its processors it uses, in percent
  bool is_fit = true;       // to lead: its disk keeps up, and it does not end
  bool are_spread = false;  // if it is the one that decides
  bool operator==(const HomeWord&) const = default;
};

class Homes {
 public:
  // `spread_at`: the percentage from which a node is busy; 0: each leads its share at all times.
  Homes(NodeNumber self, std::uint8_t spread_at);

  // Those that may lead, by number. Never none.
  void know(std::vector<NodeNumber> nodes);
  void want(WantedHomes wanted) { wanted_ = std::move(wanted); }
  void hear(NodeNumber node, const HomeWord& word);
  void lose(NodeNumber node);
  // To be called each second; gives what the others are to hear.
  [[nodiscard]] HomeWord look(std::uint8_t busy, bool is_fit);

  [[nodiscard]] NodeNumber of(ShardNumber shard) const;

 private:
  struct Node {
    bool is_away = false;
    std::optional<HomeWord> word;
  };

  [[nodiscard]] bool can_lead(NodeNumber node) const;
  [[nodiscard]] unsigned busy_together() const;
  void choose_first();
  void decide();

  const NodeNumber self_;
  const std::uint8_t spread_at_;
  std::vector<NodeNumber> nodes_;
  WantedHomes wanted_;
  std::vector<Node> known_;  // by number, this node among them
  NodeNumber first_;         // that can lead
  bool are_spread_;
  unsigned looks_ = 0;  // since the first one is another, or more than one could do it all
};

}  // namespace usher
