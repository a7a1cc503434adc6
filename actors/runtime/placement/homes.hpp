// Where a cluster's shards are at home: who leads each of them when all is well.
//
// One node leads all, as long as it has processor time to spare. Then what is asked has one way
// less to go, and the logs of all shards travel and are synced together: three nodes need a quarter
// less time for a reservation than where each leads its share (docs/decisions/0032). When that node
// is busy, each leads its share. An operator may want that at all times, or a shard at a certain
// node. Who is away or unfit leads nothing, as long as another one can. Nor does a node that can't
// reach one that others hear: whoever asks there would get nothing of its shards.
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
#include "actors/runtime/shard_directory.hpp"
#include "persistence/journal.hpp"

namespace usher {

// What a node says of itself.
struct HomeWord {
  std::uint8_t busy = 0;    // how much of its processors it uses, in percent
  bool is_fit = true;       // to lead: its disk keeps up and reads, and it does not end
  bool are_spread = false;  // if it is the one that decides
  bool operator==(const HomeWord&) const = default;
};

// Whom a node hears.
struct HeardWord {
  std::uint16_t nodes = 0;  // a bit for each, the lowest for node 1
  bool operator==(const HeardWord&) const = default;
};

// Whose share each shard is. `nodes`: those that may lead, ascending, never none. Shares differ by
// one shard at most. The founders have theirs by turns; each further place takes from those before
// it, and a place without such a node gives to the others. So a node that comes or goes moves its
// own share and no other, as long as no other place is empty.
[[nodiscard]] std::vector<NodeNumber> deal_shares(ShardNumber shard_count, NodeNumber founders,
                                                  const std::vector<NodeNumber>& nodes);

struct HomeOptions {
  NodeNumber self = 1;
  NodeNumber founders = 1;
  ShardNumber shard_count = 1;
  // The percentage from which a node is busy; 0: each leads its share at all times.
  std::uint8_t spread_at = 0;
};

class Homes {
 public:
  explicit Homes(const HomeOptions& options);

  // Those that may lead, ascending. Never none.
  void know(std::vector<NodeNumber> nodes);
  // PlacementMap::targets. If a node that may lead lacks a shard, leaders are always spread.
  void place(ReplicaMap targets);
  void want(WantedHomes wanted) { wanted_ = std::move(wanted); }
  void hear(NodeNumber node, const HomeWord& word);
  void hear(NodeNumber node, const HeardWord& word) { known_[node].hears = word; }
  void lose(NodeNumber node);
  // To be called each second; gives what the others are to hear.
  [[nodiscard]] HomeWord look(std::uint8_t busy, bool is_fit);
  [[nodiscard]] HeardWord heard() const;  // likewise
  // A node that others have heard for some seconds, and this one has not; 0: there is none.
  [[nodiscard]] NodeNumber missed() const;

  // Else the first node leads all that were not moved.
  [[nodiscard]] bool are_spread() const { return is_partial_ || are_spread_ || wanted_.are_spread; }
  [[nodiscard]] NodeNumber of(ShardNumber shard) const;  // 0: none of its nodes may lead
  [[nodiscard]] bool can_lead(NodeNumber node) const;    // it is there, and fit

 private:
  struct Node {
    bool is_away = false;
    std::optional<HomeWord> word;
    HeardWord hears = {};
  };

  [[nodiscard]] NodeNumber stand_in_for(NodeNumber owner, ShardNumber shard) const;
  [[nodiscard]] unsigned busy_together() const;
  [[nodiscard]] bool holds(NodeNumber node, ShardNumber shard) const {
    return !is_partial_ || targets_[shard][node];
  }
  void deal();
  void count_missed();
  void choose_first();
  void decide();

  const HomeOptions options_;
  std::vector<NodeNumber> nodes_;
  std::vector<NodeNumber> shares_;  // by shard
  ReplicaMap targets_;
  bool is_partial_ = false;
  WantedHomes wanted_;
  std::vector<Node> known_;           // by number, this node among them
  std::vector<unsigned> missed_for_;  // likewise: looks in which it was, less those in which not
  unsigned unfit_for_ = 0;            // further looks, as one was missed
  NodeNumber first_;                  // that can lead
  bool are_spread_;
  unsigned looks_ = 0;  // since the first one is another, or more than one could do it all
};

// Chooses each shard's preferred leader when nodes hold different shards. Pure.
// A copyset is a set of nodes that share shards. Every follower costs a leader's batch one sync, so
// each node leads within one copyset where the layout allows it, and all lead about equally many
// shards. The result is by shard; 0: none of its nodes is eligible.
[[nodiscard]] std::vector<NodeNumber> copyset_leaders(const ReplicaMap& targets,
                                                      ReplicaSet eligible);

}  // namespace usher
