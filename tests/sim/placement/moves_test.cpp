// Partial replication in simulated clusters. MOVE_SEEDS=FIRST-LAST replays or extends the seeds.
#include <doctest/doctest.h>

#include <cstdlib>
#include <set>
#include <string>

#include "consensus/factory.hpp"
#include "tests/sim/placement/moving_cluster.hpp"
#include "tests/support/built_files.hpp"
#include "tests/support/long_run.hpp"

namespace moves_test {

using namespace usher;
using namespace usher::sim;
using What = NodeChange::What;
using Scenario = std::function<void(MovingCluster&)>;

ReplicaSet only(NodeNumber node) { return ReplicaSet{}.set(node); }

sim::Finding play(Seed seed, NodeNumber founders, const Scenario& scenario,
                  MoveMutant mutant = MoveMutant::none) {
  sim::Finding found;
  consensus::run_within_raft(usher::testing::built::raft_for_simulations, [&] {
    MovingCluster cluster{seed, founders, mutant};
    scenario(cluster);
    cluster.finish();
    found = cluster.findings.first();
  });
  return found;
}

void check_seeds(Seed quick, NodeNumber founders, const Scenario& scenario) {
  Seed first = 1, last = usher::testing::quick_or_long<Seed>(quick, 20 * quick);
  if (const char* range = std::getenv("MOVE_SEEDS")) {
    const std::string text = range;
    first = std::stoull(text);
    last = std::stoull(text.substr(text.find('-') + 1));
  }
  for (Seed seed = first; seed <= last; ++seed) {
    const sim::Finding found = play(seed, founders, scenario);
    CHECK_MESSAGE(found.check.empty(),
                  "seed " << seed << ": " << found.check << ": " << found.what);
  }
}

// The drained node's shards leave it, and return.
void drain_and_undo(MovingCluster& cluster, NodeNumber node) {
  for (const What what : {What::drain, What::undrain}) {
    cluster.command({what, node});
    cluster.settle();
  }
}

void random_command(MovingCluster& cluster, NodeNumber asked) {
  const auto nodes = nodes_in(remaining_nodes(cluster.metadata()));
  Dice& dice = cluster.dice;
  NodeChange change{dice.any_of<What>({What::add, What::add, What::remove, What::drain,
                                       What::undrain, What::move, What::replicate}),
                    dice.any_of(nodes)};
  change.shard = static_cast<ShardNumber>(dice.below(MovingCluster::shard_count));
  change.replicas = dice.any_of<std::uint8_t>({3, 3, 5, replicas_all});
  if (change.what == What::add && nodes.size() >= 6) change.what = What::remove;
  if (change.what == What::remove && nodes.size() <= 3) change.what = What::add;
  cluster.submit(asked, change.what == What::add ? cluster.new_node() : change);
}

void random_fault(MovingCluster& cluster, NodeNumber node) {
  Dice& dice = cluster.dice;
  switch (dice.below(12)) {
    case 0:
    case 1:
      return cluster.crash(only(node), dice.between(0, 3'000));
    case 2:
      return cluster.crash(ReplicaSet{dice.bits()}, dice.between(0, 500));
    case 3:
      return cluster.partition(dice.one_in(2) ? only(node) : ReplicaSet{dice.bits()});
    case 4:
      return cluster.fail_next_write(node);
    case 5:
      return cluster.pause_purges(node);
    case 6:
      return cluster.lose_frames(20);
    case 7:
      return cluster.withhold_metadata(only(node));
    case 8:
      return cluster.replay_old_reports(only(node));
    default:
      return cluster.heal();
  }
}

void chaos(MovingCluster& cluster) {
  for (int round = 0; round < 40; ++round) {
    if (const auto nodes = nodes_in(cluster.running()); !nodes.empty()) {
      if (cluster.dice.one_in(2)) random_command(cluster, cluster.dice.any_of(nodes));
      if (cluster.dice.one_in(2)) random_fault(cluster, cluster.dice.any_of(nodes));
    }
    cluster.pass(cluster.dice.between(100, 2'000));
  }
}

// A node restarts after dropping its replicas, and then hears reports from before the drops.
void outdated_reports(MovingCluster& cluster) {
  cluster.settle();
  cluster.command({What::drain, 2});
  cluster.settle();
  cluster.replay_old_reports(only(2));
  for (int restarts = 0; restarts < 3; ++restarts) {
    cluster.crash(only(2), 0);
    cluster.pass(3'000);
  }
}

// A node misses a revision, and then wins shards that have already followed it.
void outdated_leader(MovingCluster& cluster) {
  cluster.settle();
  const NodeNumber outdated = nodes_in(~target_of(cluster.metadata(), metadata_shard)).front();
  cluster.withhold_metadata(only(outdated));
  cluster.command({What::drain, static_cast<NodeNumber>(outdated % 4 + 1)});
  cluster.pass(6'000);
  for (int round = 0; round < 4; ++round) {  // it does not win every election
    for (const NodeNumber node : nodes_in(cluster.running() & ~only(outdated))) {
      cluster.crash(only(node), 500);
      cluster.pass(2'000);
    }
  }
}

// A remaining voter crashes just as the leader applies a removal.
void voter_misses_removal(MovingCluster& cluster) {
  cluster.settle();
  cluster.on_stage = [&cluster](MoveStage stage, ShardNumber shard, NodeNumber) {
    if (stage != MoveStage::removed) return;
    for (const ReplicaId voter : cluster.oracle.config(shard).members.voters)
      if (node_of(voter) != cluster.leader_of(shard))
        return cluster.crash(only(node_of(voter)), 2'000);
  };
  cluster.command({What::drain, 2});
  cluster.settle();
}

TEST_CASE("without faults no request fails while a cluster grows from 3 to 9 nodes and back") {
  check_seeds(2, 3, [](MovingCluster& cluster) {
    for (NodeNumber node = 4; node <= nodes_max; ++node) {
      cluster.command(cluster.new_node());
      if (node % 3 == 0 || cluster.dice.one_in(2)) cluster.settle();
    }
    cluster.await("six different leaders", [&] {
      std::set<NodeNumber> leaders{0};
      for (ShardNumber shard = 0; shard < MovingCluster::shard_count; ++shard)
        leaders.insert(cluster.leader_of(shard));
      return leaders.size() > MovingCluster::shard_count;
    });
    for (NodeNumber node = 1; node <= 6; ++node) {
      cluster.command({What::remove, node});
      if (node == 6 || cluster.dice.one_in(2)) cluster.settle();
    }
    CHECK(cluster.oracle.voters_min == 3);
    CHECK(cluster.oracle.voters_max == 4);
    CHECK(cluster.oracle.drops >= 3 * MovingCluster::shard_count);
  });
}

TEST_CASE("without faults no request fails while the replication factor changes") {
  check_seeds(2, 6, [](MovingCluster& cluster) {
    for (const std::uint8_t replicas : {std::uint8_t{5}, replicas_all, replicas_min}) {
      cluster.settle();
      cluster.command({.what = What::replicate, .replicas = replicas});
    }
    CHECK(cluster.oracle.returns == 3 * MovingCluster::shard_count);
  });
}

TEST_CASE("shards leave a node and return although nodes crash at each stage of a move") {
  for (const MoveStage stage :
       {MoveStage::added, MoveStage::opened, MoveStage::copying, MoveStage::copied,
        MoveStage::promoted, MoveStage::removed, MoveStage::dropped}) {
    CAPTURE(static_cast<int>(stage));
    check_seeds(2, 4, [stage](MovingCluster& cluster) {
      cluster.settle();
      std::size_t crashes = 0;
      cluster.on_stage = [&](MoveStage reached, ShardNumber shard, NodeNumber node) {
        if (reached != stage || crashes == 9) return;
        const std::array victims{only(node), only(cluster.leader_of(shard)), cluster.running()};
        cluster.crash(victims[crashes++ % victims.size()], cluster.dice.between(0, 1'000));
      };
      drain_and_undo(cluster, static_cast<NodeNumber>(cluster.dice.between(1, 4)));
      CHECK(crashes >= 3);
      CHECK(cluster.oracle.returns > 0);
      CHECK(cluster.oracle.voters_min == 3);
    });
  }
}

TEST_CASE("two removals that a partition and crashes interrupt leave one cluster") {
  check_seeds(6, 5, [](MovingCluster& cluster) {
    Dice& dice = cluster.dice;
    if (dice.one_in(3)) cluster.command({.what = What::replicate, .replicas = replicas_all});
    cluster.settle();
    // Each side removes the other, which would make both a majority of what remains.
    cluster.submit(1, {What::remove, 5});
    cluster.submit(4, {What::remove, 2});
    cluster.pass(dice.between(0, 2'000));
    cluster.partition(only(1) | only(2) | only(dice.one_in(2) ? 3 : 1));
    cluster.crash(only(1) | only(4), 500);
    cluster.pass(2'000);
    cluster.submit(1, {What::remove, 5});
    cluster.submit(4, {What::remove, 2});
    cluster.pass(10'000);
    cluster.heal();
    for (const NodeNumber node : nodes_in(only(2) | only(5)))
      if (stays(cluster.metadata(), node)) cluster.command({What::remove, node});
    cluster.settle();
    CHECK(cluster.running() == (only(1) | only(3) | only(4)));
  });
}

TEST_CASE("a disk that is lost during moves is repaired by replacing or removing its node") {
  for (const What repair : {What::replace, What::remove})
    check_seeds(3, 4, [repair](MovingCluster& cluster) {
      cluster.settle();
      cluster.command(cluster.new_node());
      cluster.pass(cluster.dice.between(100, 4'000));
      const auto node = static_cast<NodeNumber>(cluster.dice.between(1, 5));
      cluster.destroy(node);
      cluster.command({repair, node});
    });
}

TEST_CASE(
    "a shard survives the loss of its leader as soon as that reports its repair as finished") {
  check_seeds(4, 4, [](MovingCluster& cluster) {
    constexpr ShardNumber shard = 1;
    cluster.settle();
    const NodeNumber lost = nodes_in(target_of(cluster.metadata(), shard)).back();
    cluster.destroy(lost);
    cluster.command({What::replace, lost});
    NodeNumber leader = 0;
    cluster.await("the repair", [&] {
      leader = cluster.leader_of(shard);
      if (leader == 0) return false;
      const ClusterFacts facts{cluster.at(leader).node->runtime().directory.view()->shards};
      if (shard_health(cluster.metadata(), facts)[shard].is_moving) return false;
      CHECK(facts.shards[shard].is_confirmed);
      return true;
    });
    cluster.crash(only(leader), 10'000);
    cluster.pass(8'000);
    CHECK(cluster.leader_of(shard) != 0);
  });
}

TEST_CASE("random commands under random faults lose nothing, and every move ends") {
  check_seeds(12, 3, chaos);
}

TEST_CASE("outdated reports reopen no replica and hide no rows") {
  check_seeds(2, 5, outdated_reports);
}

TEST_CASE("a leader with an outdated map undoes no move") { check_seeds(2, 4, outdated_leader); }

TEST_CASE("a replica stays until every voter has stored its removal") {
  check_seeds(2, 4, voter_misses_removal);
}

TEST_CASE("each defect of partial replication is caught by the rule that it breaks") {
  const auto rule_broken = [](MoveMutant mutant, NodeNumber founders, const Scenario& scenario) {
    std::string rule;
    for (Seed seed = 1; seed <= 30 && rule.empty(); ++seed)
      rule = play(seed, founders, scenario, mutant).check;
    return rule;
  };
  CHECK(rule_broken(MoveMutant::reused_id, 5, outdated_reports) == "reused id");
  CHECK(rule_broken(MoveMutant::early_drop, 4, voter_misses_removal) == "early drop");
  CHECK(rule_broken(MoveMutant::unconfirmed_drop, 4, voter_misses_removal) == "early drop");
  CHECK(rule_broken(MoveMutant::stale_map, 4, outdated_leader) == "stale map");
  CHECK(rule_broken(MoveMutant::absent_as_empty, 5, outdated_reports) == "reads");
  // Merging refuses the duplicate rows, so lists fail without a fault.
  CHECK(rule_broken(MoveMutant::unfiltered_scan, 5, outdated_reports) == "availability");
}

}  // namespace moves_test
