// Simulated shop nodes with three replicas per shard, under load. The metadata log, the planner,
// the replicators and etcd/raft are the product's; connections and gossip are simulated.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/membership/metadata_log.hpp"
#include "actors/cluster/membership/proposal.hpp"
#include "tests/sim/payments/model_gateway.hpp"
#include "tests/sim/placement/move_clients.hpp"
#include "tests/sim/placement/move_mutants.hpp"
#include "tests/sim/placement/move_oracle.hpp"

namespace usher::sim {

class MovingCluster {
 public:
  static constexpr ShardNumber shard_count = 6;
  static constexpr DurationMs tick_ms = 50;

  // For a caller that brings its own load. The gateway must outlive the cluster.
  struct Tenant {
    PaymentGateway* gateway;
    MarketOptions options;
  };

  MovingCluster(Seed seed, NodeNumber founders, MoveMutant mutant,
                std::optional<Tenant> tenant = std::nullopt);
  ~MovingCluster();
  MovingCluster(const MovingCluster&) = delete;
  MovingCluster& operator=(const MovingCluster&) = delete;

  void pass(DurationMs ms);
  void jump(DurationMs ms);  // sets every wall clock forward
  [[nodiscard]] TimeMs now() const;
  [[nodiscard]] Market* market();  // of any node that takes requests; null if none does
  [[nodiscard]] Member& at(NodeNumber node) const { return *machines_[node].member; }
  [[nodiscard]] std::uint64_t trace_hash() const { return trace_.hash(); }
  // Reports a finding if the condition does not come true.
  void await(const std::string& what, const std::function<bool()>& is_done);
  void settle();  // until every shard is on its target, and only there
  // Ends all faults, settles, and checks every list and every store.
  void finish();

  // ---- operators

  void submit(NodeNumber node, NodeChange change);  // once, without waiting
  void command(const NodeChange& change);           // until it is committed
  [[nodiscard]] NodeChange new_node();
  [[nodiscard]] MarketOptions& options() { return options_; }  // a node reads them when it starts
  [[nodiscard]] const Standing& metadata() const { return newest_; }
  [[nodiscard]] ReplicaSet running() const;
  [[nodiscard]] NodeNumber leader_of(ShardNumber shard) const;  // 0: none
  [[nodiscard]] bool is_settled() const;

  // ---- faults

  void crash(ReplicaSet nodes, DurationMs down_ms);  // before any node's next turn
  void destroy(NodeNumber node);                     // with its disk
  void fail_next_write(NodeNumber node);
  void pause_purges(NodeNumber node);
  void partition(ReplicaSet side);
  void lose_frames(std::size_t one_in);
  void withhold_metadata(ReplicaSet nodes);
  void replay_old_reports(ReplicaSet nodes);  // in place of the leaders' current ones
  void heal();

  Dice dice;
  Findings findings;
  MoveOracle oracle;
  MoveClients clients{findings, dice};
  std::function<void(MoveStage, ShardNumber, NodeNumber)> on_stage;  // may be empty

 private:
  struct Machine {
    std::unique_ptr<Member> member;  // null: there is none
    StoreId destroyed = 0;
    StoreId spare_disk = 0;  // waits for `replace`
    DurationMs back_at_ms = 0;
    MetadataLog log;
    std::optional<Proposal> proposal;
    bool was_accepted = false;         // its last proposal
    std::vector<Standing> inbox;       // proposals for the leader of shard 0
    std::vector<std::string> reports;  // that it has sent
  };

  void provision(NodeNumber node);
  void start(Member& member);
  void stop(NodeNumber node);
  void connect();
  void tick();
  void run();
  void deliver(Network::Frame frame);
  void adopt(Member& member, const Standing& committed);
  void administer(NodeNumber node);
  [[nodiscard]] ClusterFacts facts_at(NodeNumber node) const;
  [[nodiscard]] std::string describe_shards() const;

  const NodeNumber founders_;
  const MoveMutant mutant_;
  const bool has_lazy_disks_;
  Trace trace_;
  ModelGateway own_gateway_{dice};
  PaymentGateway& gateway_;
  MarketOptions options_;
  Network network_{dice};
  std::array<Machine, nodes_max + 1> machines_;
  Standing newest_;
  std::map<std::string, StoreId> newcomers_;  // by address
  std::string last_refusal_;
  ReplicaSet crashing_, side_, without_metadata_, with_old_reports_;
  DurationMs now_ms_ = 0;
  DurationMs jumped_ms_ = 0;
  bool has_load_ = false;
};

}  // namespace usher::sim
