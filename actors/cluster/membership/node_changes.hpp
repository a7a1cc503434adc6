// What an operator says of the nodes of a cluster that runs: whether it can be, by what the node
// that is asked sees of the others, and what is written down of it. Pure functions.
#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/membership/founding.hpp"

namespace usher {

struct NodeChange {
  enum class What : std::uint8_t {
    add,      // the node that knocks from that address
    replace,  // a lost disk, by the empty one with which that node knocks
    drain,    // its leads go to others, and stay there
    undrain,
    remove,     // it loses its votes, then its place
    replicate,  // sets the replication factor
    // What needs no operator (reconcile() in revisions.hpp).
    admit,   // it votes in all shards, and counts from now on
    locate,  // it is in that zone
    revote,  // it becomes a learner, or a voter, as the zones want it
    // Who is to lead.
    balance,    // each its share, and no shard is moved any more
    unbalance,  // as the nodes find it best, likewise
    move,       // that node leads that shard
    unmove,     // that shard is led as all others are
    forget,     // and so are all that were moved to a node that has gone
  };
  What what = What::add;
  NodeNumber node = 0;
  std::string address = {};  // of who is added
  std::string zone = {};
  ShardNumber shard = 0;
  std::uint8_t replicas = replicas_all;
};

// By whoever is asked, a moment ago.
struct NodesSeen {
  NodeNumber self = 0;
  std::vector<bool> are_connected;     // by number - 1, this node among them
  std::vector<std::string> addresses;  // likewise; empty: not known
  std::vector<StoreId> returning;      // likewise: the empty store with which it knocks; 0: none
  std::map<std::string, StoreId> newcomers;         // who knocks and is no node yet, by address
  std::map<std::string, std::string> refused = {};  // who knocks and does not fit, likewise: why
  std::map<StoreId, NodeReport> join_reports = {};  // of the newcomers and the returning
};

struct Changed {
  NodeNumber node = 0;  // whom it was about; 0: all
  Standing standing;    // to be treated as Founding::next(), if it is another one
};
// Harmless to repeat. An error in words when it can't be. Of who is founded.
[[nodiscard]] std::expected<Changed, std::string> change_nodes(const Standing& own,
                                                               const NodeChange& change,
                                                               const NodesSeen& seen);

// Another cluster, in which this node alone has a vote. The others keep their places, as learners
// whose disks are lost: so all settings stay right, and none of the former stores is ever let in.
// `draw`: a new store's id.
[[nodiscard]] Standing forced(const Standing& own, NodeNumber self,
                              const std::function<StoreId()>& draw);

}  // namespace usher
