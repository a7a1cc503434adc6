// Replicators of several nodes with the real core, on one thread and by seed: links that lose and
// delay, cuts, crashes with a sync under way, or that take along what was applied and not flushed,
// logs so short that copies are needed, old copies of disks that are put back, disks that are lost
// and replaced, nodes that come and go. Below the simulation of whole nodes (tests/sim): no actors,
// so a fault found here is the log's.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/replication/replicator.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/memory_store.hpp"

namespace usher::replicas {

// What a caller of the replicator may forget: each must be caught.
enum class Mutant : std::uint8_t {
  none,
  early_synced,  // says that a record is on the disk before it is
  no_round,      // answers reads by what is here
  no_past,       // keeps no past of its store
  same_replica,  // a new disk has the replicas of the old one
};

struct Plan {
  test::Seed seed = 1;
  NodeNumber nodes = 3;
  std::size_t steps = 1'500;
  Mutant mutant = Mutant::none;
};

struct Counts {
  std::uint64_t acknowledged = 0, refused = 0, undecided = 0, crashes = 0, depositions = 0,
                letters_lost = 0, copies = 0, parts = 0, reads = 0, stale_reads = 0, old_disks = 0,
                lost_disks = 0, come = 0, left = 0;
  Counts& operator+=(const Counts& other);
};

class Replicas {
 public:
  explicit Replicas(const Plan& plan);
  ~Replicas();

  // The first thing that was wrong; empty: nothing.
  std::string run();
  [[nodiscard]] const Counts& counts() const { return counts_; }

 private:
  struct Node;
  struct Letter {
    NodeNumber from = 0, to = 0;
    std::string frame;
    std::size_t due = 0;  // step
  };
  // A stream that an append was to begin: one record.
  struct Asked {
    ShardNumber shard = 0;
    std::string stream;
  };
  struct Read {
    ShardNumber shard = 0;
    Offset least = 0;  // that an answer must rest on
  };

  void start(Node& node);
  void crash(Node& node);
  void end_sessions_with(NodeNumber lost);
  void put_old_disk_back(Node& node);
  void put_right_disk_back(Node& node);
  void lose_disk(Node& node);
  // A further node comes, or one of them leaves, leads nothing any more, or leads again.
  void change_nodes();
  [[nodiscard]] bool has_changes() const {
    return plan_.mutant == Mutant::none && plan_.seed % 3 == 0;
  }
  // What is applied is in the families only when they were flushed.
  [[nodiscard]] bool has_lazy_disks() const {
    return plan_.mutant == Mutant::none && plan_.seed % 2 == 1;
  }
  void see_off();
  [[nodiscard]] bool is_gone(const Node& node) const;
  [[nodiscard]] std::size_t voters() const;
  // All know that the shards' members are the replicas that there are.
  [[nodiscard]] bool are_members_right() const;
  [[nodiscard]] bool is_old(const Node& node) const;
  void step();
  void append(Node& node);
  void read(Node& node);
  void answer(Node& node, const Read& read, bool is_fresh);
  void take(Node& node, Replicator::News news);
  void begin_sync(Node& node);
  void end_sync(Node& node);
  void deliver();
  void look_at(Node& node);
  void quiesce();
  void check_rows(const Node& node);
  void check_the_end();
  void fail(const std::string& what);
  [[nodiscard]] bool is_cut(NodeNumber from, NodeNumber to) const;

  const Plan plan_;
  test::Dice dice_;
  std::vector<std::unique_ptr<Node>> nodes_;
  usher::Replicas replicas_;
  std::deque<Letter> letters_;
  std::set<std::pair<NodeNumber, NodeNumber>> cuts_;
  std::size_t step_ = 0;
  bool is_calm_ = false;
  std::uint64_t streams_ = 0;
  std::map<std::string, std::pair<ShardNumber, bool>> told_;  // by stream: it is there, or is not
  std::map<std::pair<ShardNumber, Offset>, std::string> truth_;  // what any replica has applied
  std::map<ShardNumber, Offset> known_;  // the end that somebody was told of
  std::map<std::pair<ShardNumber, Epoch>, NodeNumber> leaders_;
  std::string wrong_;
  Counts counts_;
};

}  // namespace usher::replicas
