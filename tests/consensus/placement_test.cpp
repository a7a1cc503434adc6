// Where the simulation puts replicas (docs/lab/scale.md).
#include "tests/consensus/placement.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>

namespace placement_test {

using namespace usher::consensus::sim;

namespace {

constexpr Layout fifty{.nodes = 50, .racks = 10, .regions = 5};
constexpr std::size_t groups = 1'000;

// Between the node with the most and that with the fewest, counting each group's first holders.
int unevenness(const Placement& placement, std::size_t first, const NodeSet& lost = {}) {
  std::map<int, int> of_node;
  for (const Holders& holders : placement)
    for (std::size_t i = 0; i < first; ++i) ++of_node[holders.at(i)];
  std::set<int> counts;
  for (int node = 1; node <= fifty.nodes; ++node)
    if (!lost.contains(node)) counts.insert(of_node[node]);
  return *counts.rbegin() - *counts.begin();
}

}  // namespace

TEST_CASE("nodes are dealt out to racks, and racks to regions") {
  CHECK(fifty.around(Domain::node, 2) == NodeSet{2});
  CHECK(fifty.around(Domain::rack, 2) == NodeSet{2, 12, 22, 32, 42});
  CHECK(fifty.around(Domain::region, 2) == NodeSet{2, 7, 12, 17, 22, 27, 32, 37, 42, 47});
}

TEST_CASE("a majority is more than half") {
  CHECK(keeps_majority({1, 2, 3}, {1}));
  CHECK_FALSE(keeps_majority({1, 2, 3}, {1, 3}));
  CHECK_FALSE(keeps_majority({1, 2, 3, 4}, {1, 3}));
}

TEST_CASE("a placement is safe from what it was told to keep apart, and from nothing larger") {
  for (const std::size_t replicas : {3u, 5u})
    for (const Domain apart : {Domain::node, Domain::rack, Domain::region}) {
      const Placement placement = place(fifty, apart, groups, replicas);
      CHECK(at_risk(placement, fifty, apart) == 0);
    }
  CHECK(at_risk(place(fifty, Domain::node, groups, 3), fifty, Domain::rack) > 0);
  CHECK(at_risk(place(fifty, Domain::rack, groups, 3), fifty, Domain::region) > 0);
}

TEST_CASE("five replicas in three regions are safe, and three in two can't be") {
  const Layout three{.nodes = 12, .racks = 6, .regions = 3};
  CHECK(at_risk(place(three, Domain::region, groups, 5), three, Domain::region) == 0);
  const Layout two{.nodes = 12, .racks = 6, .regions = 2};
  const Placement placement = place(two, Domain::region, groups, 3);
  CHECK(at_risk(placement, two, Domain::region) == groups);
  CHECK(at_risk(placement, two, Domain::rack) == 0);
}

TEST_CASE("where racks are alike, nodes get nearly the same number of replicas and of leads") {
  const Placement placement = place(fifty, Domain::region, groups, 3);
  CHECK(unevenness(placement, 3) <= 2);
  CHECK(unevenness(placement, 1) <= 3);
}

// With a weak hash for ties a node shared its groups with far fewer.
TEST_CASE("a node shares groups with every node of the other racks") {
  std::map<int, NodeSet> partners;
  for (const Holders& holders : place({.nodes = 50, .racks = 10}, Domain::rack, 4'096, 3))
    for (const int node : holders) partners[node].insert(holders.begin(), holders.end());
  for (const auto& of_node : partners) CHECK(of_node.second.size() == 1 + 45);
}

TEST_CASE("only what was lost is placed anew, apart and evenly") {
  const NodeSet lost = fifty.around(Domain::region, 1);
  const Placement before = place(fifty, Domain::region, groups, 3);
  const Placement after = without(lost, fifty, Domain::region, before);
  for (std::size_t group = 0; group < groups; ++group)
    for (const int node : before[group])
      REQUIRE(std::count(after[group].begin(), after[group].end(), node) ==
              (lost.contains(node) ? 0 : 1));
  CHECK(at_risk(after, fifty, Domain::region) == 0);
  CHECK(unevenness(after, 3, lost) <= 3);
}

TEST_CASE("a group without a majority is left as it is, and one without room gets smaller") {
  const Layout four{.nodes = 4, .racks = 4};
  CHECK(without({1, 2}, four, Domain::rack, {{1, 2, 3}, {2, 3, 4}}) ==
        Placement{{1, 2, 3}, {3, 4}});
}

}  // namespace placement_test
