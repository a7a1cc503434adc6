// Those who run a simulated cluster, all day long: they add, drain, remove, kill, replace and
// upgrade nodes, move leads, take backups, and try these in new clusters; several things at a time,
// and in any weather. They go by docs/operating/cluster.md, and what they say is taken or refused
// by the product's rules. Whatever they have begun has to end: it is done, or was refused with a
// reason.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/runtime/replication/replicator.hpp"
#include "cli/cluster/wholeness.hpp"
#include "tests/sim/cluster_parts.hpp"
#include "tests/sim/findings.hpp"
#include "tests/sim/mutations.hpp"
#include "tests/sim/simulation.hpp"
#include "tests/sim/standings.hpp"

namespace usher::sim {

struct Backup {
  NodeNumber node = 0;  // whose
  std::shared_ptr<MemoryDisk> disk;
  std::vector<Offset> ends;  // by shard: what that node showed when it began
};

class Operators {
 public:
  // What they do to machines, and see of them.
  struct Hands {
    std::function<Member&(NodeNumber)> bring;  // a further one, with an empty disk; it is down
    std::function<void(Member&)> start;
    std::function<void(Member&)> stop;       // it is started again soon
    std::function<void(Member&)> kill;       // or late
    std::function<void(Member&)> lose_disk;  // it stays down
    // Everything that was acknowledged is on enough other disks.
    std::function<bool()> can_lose_disk;
    std::function<void(const Backup&)> restore;  // in a new cluster
    std::function<bool()> is_fair;               // the weather
    bool has_zones = false;                      // three, in which nodes stand by turns
  };

  Operators(Members& members, const Standings& standings, ShardNumber shard_count,
            Mutation mutation, Trace& trace, Dice& dice, Findings& findings, Hands hands)
      : members_(members),
        standings_(standings),
        shard_count_(shard_count),
        mutation_(mutation),
        trace_(trace),
        dice_(dice),
        findings_(findings),
        hands_(std::move(hands)),
        most_nodes_(members.size() + 2) {
    for (auto& member : members_) member->zone = zone_of(member->number);
  }

  // One more, if there is something that can be done now.
  void begin();
  // Time has passed: all that is under way goes on.
  void look(DurationMs now_ms);
  [[nodiscard]] bool are_done() const { return operations_.empty(); }
  // In the end.
  void check_all_done() const;

  // What that node's replicator is told of who is there.
  void supply_metadata(const Member& member, NodeStores& stores) const;
  // What all nodes say of it; nullopt: not the same.
  [[nodiscard]] std::optional<Replicas> agreed() const;

  [[nodiscard]] const OperationCounts& done() const { return done_; }
  [[nodiscard]] const OperationCounts& refused() const { return refused_; }

 private:
  struct Operation {
    OperationKind kind = OperationKind::add;
    NodeNumber node = 0;                    // whom it is about, or whose turn it is
    Newcomer newcomer = {};                 // the store that is to have a place
    std::optional<Proposal> proposal = {};  // what was said is under way
    NodeNumber asked = 0;                   // there
    std::uint64_t life = 0;                 // in that one
    bool is_taken = false;                  // the cluster has said yes
    StoreId store = 0;                      // of the node, when it did
    bool is_refused = false;
    int refusals = 0;  // in fair weather
    std::string waits_for = {};
    int looks = 0;  // in fair weather, since that changed
    FeedSeq wanted = 0;
    NodeChange of_leads = {};
    Leads leads = {};            // as they were said
    std::uint64_t revision = 0;  // that has them
    std::uint16_t version = 0;
    int handed_over = 0;  // looks since it was told to
    cli::Wholeness wholeness = {};
  };

  // What it waits for, in words; empty: it has ended.
  std::string go_on(Operation& operation);
  std::string give_place(Operation& operation);
  std::string change_role(Operation& operation, NodeChange::What what);
  [[nodiscard]] std::vector<NodeNumber> shares_seen_by(const Member& member) const;
  std::string change_leads(Operation& operation);
  std::string come_back(const Operation& operation) const;
  std::string upgrade(Operation& operation);
  std::string restart_for(Operation& operation, Member& member);
  void back_up();
  void report_unended(const Operation& operation) const;

  bool say(Operation& operation, const NodeChange& change);
  std::optional<Answered<NodeNumber>> pursue(Operation& operation, const NodeChange& change);
  [[nodiscard]] Replicas replicas(const Member& member) const;
  [[nodiscard]] WantedHomes homes(const Member& member) const;
  void see_off();
  void tend_metadata(Member& member);
  [[nodiscard]] std::string zone_of(std::size_t turn) const;
  [[nodiscard]] FeedSeq most_records() const;
  [[nodiscard]] std::string missing(Operation& operation);
  [[nodiscard]] cli::ClusterSeen status(const Member& at) const;
  [[nodiscard]] bool is_at_work_on(NodeNumber node) const;
  [[nodiscard]] bool is_under_way(OperationKind kind) const;
  [[nodiscard]] Member& at(NodeNumber node) const { return *members_[node - 1u]; }
  [[nodiscard]] Member* somebody();  // who can be asked; null: nobody
  [[nodiscard]] std::string text_of(const Operation& operation) const;

  Members& members_;
  const Standings& standings_;
  const ShardNumber shard_count_;
  const Mutation mutation_;
  Trace& trace_;
  Dice& dice_;
  Findings& findings_;
  const Hands hands_;
  const std::size_t most_nodes_;
  DurationMs now_ms_ = 0;
  std::deque<Operation> operations_;
  std::optional<Backup> backup_;                 // the newest
  std::uint64_t stores_ = 0;                     // that were bought since
  std::uint64_t proposals_ = 0;                  // the last ID
  std::map<std::uint64_t, Standing> revisions_;  // as first read from shard 0
  OperationCounts done_{}, refused_{};
};

}  // namespace usher::sim
