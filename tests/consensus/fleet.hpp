// A cluster of many nodes and thousands of groups, in steps of a millisecond. Nothing goes wrong
// but what it is told to lose: links and disks take a fixed time. A node turns its core once for
// all that arrives in a step, as the product's does for a frame; that is what makes this size
// affordable.
#pragma once

#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "tests/consensus/cluster.hpp"
#include "tests/consensus/placement.hpp"

namespace usher::consensus::sim {

// The product's defaults (config/config.hpp).
inline constexpr u64 tick_ms = 50;
inline constexpr u64 heartbeat_ms = 100;
inline constexpr u64 election_ms = 300;

struct Delays {     // at least 1 each
  u64 near_ms = 1;  // one way, within a region
  u64 far_ms = 30;  // one way, between regions
  u64 sync_ms = 2;
};

// What one node has sent, to lost nodes as well.
struct Sent {
  u64 messages = 0;
  u64 votes = 0;               // those of them that belong to elections
  u64 bytes = 0;               // of the core's messages alone
  u64 frames = 0;              // what goes to one node in one step is one
  std::map<int, u64> last_to;  // by node, when
};

class Fleet final : public Cluster {
 public:
  // Founds and starts the groups; the first holder of each campaigns. Of the plan, nodes, groups
  // and time-outs are set here.
  Fleet(Plan wanted, const Layout& layout, const Placement& placement, const Delays& delays);

  void carry(const Packet& packet) override;
  void sync_begins(Node& node) override;

  void step();
  [[nodiscard]] Node& node(int nr) { return *nodes[static_cast<std::size_t>(nr)]; }
  [[nodiscard]] Node* leader_of(GroupNr group);  // nullptr: none
  // Proposes the next payload, in the next step. They are counted from 1 on.
  void write(Node& leader, GroupNr group) { leader.propose(group, {++payloads}); }

  u64 payloads = 0;
  std::map<int, Sent> sent;  // by node; whoever measures clears it

 private:
  void end_syncs();
  void deliver();

  Layout layout_;
  Delays delays_;
  std::map<u64, std::vector<Packet>> in_flight_;  // by when they arrive
  std::deque<std::pair<u64, Node*>> syncs_;       // when they end, in order
};

}  // namespace usher::consensus::sim
