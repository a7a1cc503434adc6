// Whom a busy leader spares. A write needs a majority, and each turn costs every node that hears of
// it a sync and four wake-ups, whatever it holds. So only as many as are needed hear at once, the
// quickest; the others get several turns in one piece. ("Thrifty", in Moraru, Andersen, Kaminsky:
// "There is more consensus in egalitarian parliaments", 2013; docs/decisions/0046.)
//
// Nothing that counts hangs on it: to raft a node that is spared is one with a slow link.
//
// Belongs to a replicator, and counts its ticks. One thread.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "actors/runtime/peers.hpp"
#include "actors/runtime/placement/members.hpp"

namespace usher {

struct ThriftOptions {
  std::size_t turns_min = 3;  // of a tick: with fewer there is little to save
  // Nobody is spared more turns in a row: far fewer than the core lets be under way.
  std::size_t turns_max = 16;
  std::uint64_t trial_interval = 20;  // ticks: in one of them all show how quick they are
};

class Thrift {
 public:
  explicit Thrift(NodeNumber self, const ThriftOptions& options = {});

  void tick();
  // Entries are about to be proposed.
  void begin_turn() { ++turns_; }
  // That node has stored an entry that was still waited for.
  void note_in_time(NodeNumber node) { ++in_time_[node]; }
  // Something is not as usual: all hear at once, in this tick and the next.
  void suspend() { is_on_ = false, is_suspended_ = true; }

  // `voters`: of a shard that is led here.
  [[nodiscard]] bool spares(NodeNumber node, std::span<const ReplicaId> voters) const;

 private:
  const ThriftOptions options_;
  std::array<NodeNumber, nodes_max> nodes_{};  // this one, then the quickest
  std::uint64_t ticks_ = 0;
  // Of this tick.
  std::array<std::size_t, nodes_max + std::size_t{1}> in_time_{};  // by node
  std::size_t turns_ = 0;
  bool is_on_ = false, is_suspended_ = false;
};

}  // namespace usher
