// Whether a cluster can do without any one of its nodes for a while, by what one of them shows of
// it (GET /api/admin/cluster), look by look. Pure.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace usher::cli {

inline std::string name_of(std::uint64_t node) { return "node " + std::to_string(node); }

struct NodeSeen {
  std::uint64_t number = 0;
  std::string address;  // HOST:PORT, where the others find it
  std::string state;
  bool is_connected = false;
  std::uint64_t votes_in = 0;  // shards
  std::uint64_t applied = 0;   // entries, of all shards
  std::uint64_t starts = 0;    // another number: it was restarted; 0: not heard of yet
  std::uint64_t leads = 0;     // shards
  std::vector<std::uint64_t> waiting_for = {};  // voters that have yet to confirm its removal
  std::uint64_t assigned = 0;                   // shards that it should hold
  std::uint64_t holds = 0;                      // shards on its disk
  std::uint64_t behind = 0;                     // records, if the cluster is placed
};

struct ClusterSeen {
  std::uint64_t shards = 0;
  std::uint64_t without_leader = 0;  // shards
  std::vector<NodeSeen> nodes;
  std::uint64_t asked = 0;                  // the node that shows it
  std::vector<std::uint64_t> leaders = {};  // by shard
  std::vector<std::pair<std::uint64_t, std::uint64_t>> broken_links = {};
  // Each shard has its own nodes, so the nodes' totals cannot be compared.
  bool is_placed = false;
  std::uint64_t moving = 0, under_replicated = 0;  // shards
};
// nullopt: that is none.
[[nodiscard]] std::optional<ClusterSeen> cluster_in(const std::string& json);
// A node that was started again between these looks, other than `expected`; 0: there is none.
[[nodiscard]] std::uint64_t started_again(const ClusterSeen& before, const ClusterSeen& now,
                                          std::uint64_t expected);

// Names the broken links of `node`, or all of them for 0. Empty: there are none.
[[nodiscard]] std::string broken_links_text(const ClusterSeen& seen, std::uint64_t node = 0);
// Names the unreachable voters that block the removal of `node`. Empty: there are none.
[[nodiscard]] std::string removal_blockers_text(const ClusterSeen& seen, std::uint64_t node);

// The progress of replica moves and deletions. Empty: they are complete.
[[nodiscard]] std::string moves_text(const ClusterSeen& seen);

// Of HOST:PORT; an address of IPv6 without its brackets.
[[nodiscard]] std::string host_of(const std::string& address);

class Wholeness {
 public:
  // To be called once a second. Why no node may be stopped now, in words; empty: any one may.
  [[nodiscard]] std::string missing(const ClusterSeen& seen);

 private:
  // Figures are up to two seconds old, so while the cluster takes writes nobody is ever level with
  // the others. Who has what there was so many looks ago keeps up.
  static constexpr std::size_t looks = 5;
  std::deque<std::uint64_t> most_applied_;  // by look
};

}  // namespace usher::cli
