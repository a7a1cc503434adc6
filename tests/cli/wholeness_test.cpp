// A node may be stopped while the others can do without it: not a moment earlier, and no later,
// however much they are asked to write.
#include "cli/cluster/wholeness.hpp"

#include <doctest/doctest.h>

namespace wholeness_test {

using usher::cli::cluster_in;
using usher::cli::ClusterSeen;
using usher::cli::host_of;
using usher::cli::NodeSeen;
using usher::cli::started_again;
using usher::cli::Wholeness;

namespace {

// Three nodes that have all of 100 entries.
ClusterSeen healthy() {
  ClusterSeen seen{64, 0, {}};
  for (const std::uint64_t number : {1, 2, 3})
    seen.nodes.push_back({number, "10.0.0.1:4100", "member", true, 64, 100, 1});
  return seen;
}

std::string missing(const ClusterSeen& seen) { return Wholeness{}.missing(seen); }

}  // namespace

TEST_CASE("a cluster can do without a node when all are there, vote everywhere and have all data") {
  CHECK(missing(healthy()).empty());
  auto seen = healthy();
  seen.nodes[1].is_connected = false;
  CHECK(missing(seen) == "node 2 is not connected");
  seen = healthy();
  seen.nodes[1].starts = 0;
  CHECK(missing(seen) == "node 2 has not reported its state yet");
  seen = healthy();
  seen.nodes[2].votes_in = 63;
  CHECK(missing(seen) == "node 3 votes in 63 of 64 shards");
  seen.nodes[2].state = "learner";
  CHECK(missing(seen).empty());
  seen = healthy();
  seen.nodes[0].state = "leaving";
  CHECK(missing(seen) == "node 1 is leaving");
  seen = healthy();
  seen.without_leader = 2;
  CHECK(missing(seen) == "2 shards have no leader");
  seen = healthy();
  seen.nodes[0].applied = 93;
  CHECK(missing(seen) == "node 1 lacks 7 log entries");
}

TEST_CASE("while much is written, who has what there was a moment ago keeps up") {
  const auto look_ten_times = [](std::uint64_t behind) {
    Wholeness wholeness;
    std::string missing;
    auto seen = healthy();
    for (int look = 0; look < 10; ++look) {
      for (NodeSeen& node : seen.nodes) node.applied += 1'000;  // in a second
      seen.nodes[2].applied = seen.nodes[0].applied - behind;
      missing = wholeness.missing(seen);
    }
    return missing;
  };
  CHECK(look_ten_times(2'000).empty());
  CHECK(look_ten_times(5'000) == "node 3 lacks 1000 log entries");
}

TEST_CASE("who was away is measured by what there is since it came back") {
  Wholeness wholeness;
  auto seen = healthy();
  for (int look = 0; look < 10; ++look) CHECK(wholeness.missing(seen).empty());
  seen.nodes[2].is_connected = false;
  CHECK_FALSE(wholeness.missing(seen).empty());
  seen.nodes[2].is_connected = true;
  seen.nodes[0].applied = seen.nodes[1].applied = 200;
  CHECK(wholeness.missing(seen) == "node 3 lacks 100 log entries");
}

// Two operators restarted the nodes at the same time, and for seconds there was no majority. A new
// program that crashes after a while would have been given to all nodes.
TEST_CASE("a node that was started again by somebody else is noticed") {
  const auto before = healthy();
  auto now = before;
  CHECK(started_again(before, now, 0) == 0);
  ++now.nodes[0].starts;
  CHECK(started_again(before, now, 1) == 0);  // as it was asked to
  CHECK(started_again(before, now, 2) == 1);
  now.nodes.erase(now.nodes.begin());                                     // removed meanwhile
  now.nodes.push_back({4, "10.0.0.4:4100", "member", true, 64, 100, 3});  // and added
  CHECK(started_again(before, now, 2) == 0);
}

TEST_CASE("the machine of a node is its address without the port") {
  CHECK(host_of("10.0.0.1:4100") == "10.0.0.1");
  CHECK(host_of("usher-0.usher:4100") == "usher-0.usher");
  CHECK(host_of("[fd00::1]:4100") == "fd00::1");
}

TEST_CASE("an answer that is no cluster is none") {
  CHECK(cluster_in(R"({"shards":64,"shardsWithoutLeader":0,"nodes":[]})").has_value());
  for (const char* other : {"", "[]", "{}", R"({"shards":"64"})", R"({"shards":64,"nodes":[{}]})"})
    CHECK_FALSE(cluster_in(other).has_value());
}

}  // namespace wholeness_test
