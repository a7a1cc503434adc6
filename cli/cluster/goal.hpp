// What an operator's change of a cluster comes to, and how far that is, by what one of its nodes
// shows, look by look. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "cli/cluster/wholeness.hpp"

namespace usher::cli {

class Goal {
 public:
  enum class Kind : std::uint8_t {
    joined,    // that node has the data, and its votes if it is to have any
    drained,   // it leads nothing
    gone,      // it is shown no longer
    moved,     // it leads that shard
    balanced,  // each leads its share
    placed,    // no replica is moving
  };
  Goal(Kind kind, std::uint64_t node, std::uint64_t shard = 0)
      : kind_(kind), node_(node), shard_(shard) {}

  // In words; empty: nothing.
  [[nodiscard]] std::string what_is_left(const ClusterSeen& seen);

 private:
  [[nodiscard]] std::string left_to_join(const NodeSeen& node, const ClusterSeen& seen);

  Kind kind_;
  std::uint64_t node_, shard_;
  // What the others had at the first look: while they take writes, nobody is ever level with them.
  std::optional<std::uint64_t> entries_;
};

}  // namespace usher::cli
