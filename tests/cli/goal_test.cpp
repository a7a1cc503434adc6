// `--wait` ends when a change is done, and not before.
#include "cli/cluster/goal.hpp"

#include <doctest/doctest.h>

namespace goal_test {

using usher::cli::ClusterSeen;
using usher::cli::Goal;
using Kind = Goal::Kind;

namespace {

// Three nodes that have all of 100 entries, as the first one shows them, which leads 4 shards.
ClusterSeen three() {
  ClusterSeen seen{4, 0, {}, 1, {1, 1, 1, 1}};
  for (const std::uint64_t number : {1u, 2u, 3u})
    seen.nodes.push_back({number, "", "member", true, 4, 100, 1, number == 1 ? 4u : 0u});
  return seen;
}

}  // namespace

TEST_CASE("a node has joined when it has what there was at first, and its votes") {
  auto seen = three();
  auto& node = seen.nodes[2];
  Goal goal{Kind::joined, 3};
  node = {3, "", "joining", false};
  CHECK(goal.what_is_left(seen) == "node 3 is not connected");
  node.is_connected = true, node.applied = 40;
  CHECK(goal.what_is_left(seen) == "node 3 has 40 of 100 log entries");
  node.applied = 100, node.votes_in = 1, seen.nodes[0].applied = 500;
  CHECK(goal.what_is_left(seen) == "node 3 is joining, and votes in 1 of 4 shards");
  node.votes_in = 4, node.state = "member";
  CHECK(goal.what_is_left(seen) == "");
  node.votes_in = 0, node.state = "learner";
  CHECK(goal.what_is_left(seen) == "");
}

TEST_CASE("a drain that has nobody to give the leads to says so") {
  auto seen = three();
  seen.nodes[1].state = "drained";
  seen.nodes[2].is_connected = false;
  CHECK(Goal{Kind::drained, 1}.what_is_left(seen) ==
        "node 1 leads 4 of 4 shards, and no connected member can take over");
}

TEST_CASE("leads are where they were to go when the status shows them there") {
  auto seen = three();
  CHECK(Goal{Kind::drained, 1}.what_is_left(seen) == "node 1 leads 4 of 4 shards");
  CHECK(Goal{Kind::drained, 2}.what_is_left(seen) == "");
  CHECK(Goal{Kind::moved, 2, 3}.what_is_left(seen) == "node 2 does not lead the shard yet");
  CHECK(Goal{Kind::balanced, 0}.what_is_left(seen) == "2 of 4 shards still have to change leader");
  seen.leaders = {1, 1, 3, 2};
  seen.nodes[0].leads = 2, seen.nodes[1].leads = seen.nodes[2].leads = 1;
  CHECK(Goal{Kind::moved, 2, 3}.what_is_left(seen) == "");
  CHECK(Goal{Kind::balanced, 0}.what_is_left(seen) == "");
}

TEST_CASE("a node has gone when it is shown no longer") {
  auto seen = three();
  Goal other{Kind::gone, 3};
  CHECK(other.what_is_left(seen) == "node 3 votes in 4 of 4 shards");
  seen.nodes.pop_back();
  CHECK(other.what_is_left(seen) == "");
}

TEST_CASE("moves are done when the old replicas are deleted, and a roll waits for healthy shards") {
  auto seen = three();
  seen.is_placed = true;
  seen.moving = 2;
  seen.nodes[2].behind = 70;
  seen.nodes[0].holds = 3;
  Goal goal{Kind::placed, 0};
  usher::cli::Wholeness roll;
  CHECK(goal.what_is_left(seen) == "2 of 4 shards are moving, 70 records left to copy");
  CHECK(roll.missing(seen) == goal.what_is_left(seen));
  seen.moving = 0;
  CHECK(goal.what_is_left(seen) == "3 old replicas are left to delete");
  CHECK(roll.missing(seen) == "node 3 lacks 70 records");
  seen.nodes[0].holds = seen.nodes[0].votes_in = seen.nodes[0].applied = seen.nodes[2].behind = 0;
  CHECK(goal.what_is_left(seen) == "");
  CHECK(roll.missing(seen) == "");
  seen.under_replicated = 2;
  CHECK(roll.missing(seen) == "2 shards are under-replicated");
}

}  // namespace goal_test
