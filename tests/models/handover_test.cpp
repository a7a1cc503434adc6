// The handover from ballots to the metadata log. Node 1 drains node 3 by ballot while the cluster
// version rises, and any node may lead shard 0 and commit the first revision.
//
// Checked after every step: an acknowledged ballot is part of that revision.
#include <doctest/doctest.h>

#include <array>
#include <cstdint>
#include <string>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/revisions.hpp"
#include "tests/models/explorer.hpp"

namespace handover_test {

using namespace usher;
using namespace usher::models;

namespace {

enum class Mutant : std::uint8_t { none, ballots_continue, awaits_no_reports };

struct NodeState {
  std::uint8_t is_upgraded = 0, has_record = 0;
  std::uint8_t reporters = 0;  // a bit for each node number
};

struct World {
  std::array<NodeState, 4> nodes{};  // by number
  std::uint8_t is_acknowledged = 0, is_committed = 0, row_has_record = 0;
};

Standing standing_of(const NodeState& node) {
  Standing standing{1, Phase::founded, {1, 2, 3}, {}};
  standing.version = link_version_of_metadata_log;
  if (!node.is_upgraded) --standing.version;
  if (node.has_record) standing.places.push_back({3, 1, Role::drained, 3, {}});
  return standing;
}

class Handover {
 public:
  using State = World;
  explicit Handover(Mutant mutant) : mutant_(mutant) {}

  [[nodiscard]] World first() const { return {}; }
  [[nodiscard]] bool is_done(const World& world) const { return world.is_committed != 0; }
  std::string wrong(World& world) const {
    const bool is_lost = world.is_acknowledged && world.is_committed && !world.row_has_record;
    return is_lost ? "an acknowledged change is lost" : "";
  }

  void each_step(const World& from, const Visit<World>& visit) const {
    World world = from;
    world.nodes[1].has_record = 1;
    if (holds_ballots(from)) visit(world, {"1 stores the ballot's record"});
    for (NodeNumber node = 1; node <= 3; ++node) {
      world = from;
      world.nodes[node].is_upgraded = 1;
      visit(world, {"# raises the version", node});
      world = from;
      world.nodes[node].reporters = 0;
      visit(world, {"# restarts", node, 0, false});
      if (!from.is_committed) visit(commit(from, node), {"# leads shard 0", node});
      for (NodeNumber other = 1; other <= 3; ++other)
        if (other != node) visit(hear(from, node, other), {"# hears #", node, other});
    }
  }

 private:
  [[nodiscard]] bool holds_ballots(const World& world) const {
    return !world.nodes[1].is_upgraded || mutant_ == Mutant::ballots_continue;
  }

  [[nodiscard]] World hear(World world, NodeNumber node, NodeNumber other) const {
    NodeState& own = world.nodes[node];
    Founding founding{node, 3, standing_of(own)};
    founding.hear(other, standing_of(world.nodes[other]));
    while (const auto next = founding.next()) founding.stored(*next);
    const Placement record = place_at(founding.own(), 3);
    own.is_upgraded = founding.own().version == link_version_of_metadata_log;
    own.has_record = record.role == Role::drained;
    if (world.nodes[other].is_upgraded) own.reporters |= static_cast<std::uint8_t>(1u << other);
    if (node == 1 && own.has_record && holds_ballots(world) && founding.is_settled(record))
      world.is_acknowledged = 1;
    return world;
  }

  [[nodiscard]] World commit(World world, NodeNumber leader) const {
    ClusterFacts facts{std::vector<ShardStatus>(1)};
    facts.connected =
        mutant_ == Mutant::awaits_no_reports ? 0b1110u : world.nodes[leader].reporters;
    for (const NodeNumber node : nodes_in(facts.connected.set(leader)))
      facts.reports[node].emplace();
    const auto row = reconcile(standing_of(world.nodes[leader]), facts);
    world.is_committed = row.has_value();
    world.row_has_record = row && place_at(*row, 3).role == Role::drained;
    return world;
  }

  Mutant mutant_;
};

}  // namespace

TEST_CASE("the first revision contains every acknowledged ballot") {
  CHECK(models::explore(Handover{Mutant::none}).wrong == "");
}

TEST_CASE("a handover that does not stop ballots or wait for a quorum loses a change") {
  for (const Mutant mutant : {Mutant::ballots_continue, Mutant::awaits_no_reports})
    CHECK(models::explore(Handover{mutant}).wrong.contains("is lost"));
}

}  // namespace handover_test
