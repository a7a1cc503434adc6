// Who votes, where nodes are lost together.
#include "actors/cluster/membership/zones.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/node_changes.hpp"

namespace zones_test {

using namespace usher;
using What = NodeChange::What;
using Nodes = std::vector<NodeNumber>;
using Zones = std::vector<std::string>;

namespace {

// Nodes that are all connected, in a zone of one letter each.
struct Cluster {
  explicit Cluster(const std::string& letters) {
    own.store = 1, own.phase = Phase::founded, own.version = link_version;
    seen.are_connected.resize(nodes_max);
    seen.addresses.resize(nodes_max);
    seen.returning.resize(nodes_max);
    for (const char letter : letters) {
      seen.are_connected[zones.size()] = true;
      zones.emplace_back(letter == ' ' ? 0 : 1, letter);
      own.stores.push_back(zones.size());
    }
    settle();
  }

  // Empty, or why not.
  std::string say(const NodeChange& change) {
    const auto changed = change_nodes(own, change, seen);
    if (changed) own = changed->standing;
    return changed ? "" : changed.error();
  }
  [[nodiscard]] NodeChange next_change_of(NodeNumber node) const {
    const Placement place = place_at(own, node);
    if (place.zone != zones[node - 1u])
      return {.what = What::locate, .node = node, .zone = zones[node - 1u]};
    return {place.is_joining ? What::admit : What::revote, node};
  }
  // Applies the changes that need no operator until none is left.
  void settle() {
    for (int turn = 0; turn < 100; ++turn) {
      const Standing before = own;
      for (NodeNumber node = 1; node <= zones.size(); ++node)
        if (seen.are_connected[node - 1u]) (void)say(next_change_of(node));
      if (own == before) return;
    }
    FAIL("votes go to and fro");
  }
  void add(const std::string& zone) {
    const std::string address = std::to_string(zones.size());
    seen.newcomers[address] = 100 + zones.size();
    REQUIRE(say({What::add, 0, address}) == "");
    seen.are_connected[zones.size()] = true;
    zones.push_back(zone);
    settle();
  }
  void remove(NodeNumber node) {
    REQUIRE(say({What::remove, node}) == "");
    settle();
  }
  [[nodiscard]] Nodes voters() const {
    Nodes nodes;
    for (NodeNumber node = 1; node <= nodes_max; ++node)
      if (counts(own, node)) nodes.push_back(node);
    return nodes;
  }
  [[nodiscard]] bool goes_on_without(const std::string& zone) const {
    std::vector<bool> left(nodes_max);
    for (std::size_t i = 0; i < zones.size(); ++i) left[i] = zones[i] != zone;
    return is_majority(own, left);
  }

  Zones zones;
  Standing own;
  NodesSeen seen;
};

// The most votes that these nodes could have while no zone has half.
std::size_t most_votes(const std::string& letters) {
  std::size_t most = 0;
  for (unsigned some = 1; some < 1u << letters.size(); ++some) {
    std::multiset<char> votes;
    for (std::size_t i = 0; i < letters.size(); ++i)
      if ((some >> i & 1u) != 0) votes.insert(letters[i]);
    const auto is_small = [&](char zone) { return 2 * votes.count(zone) < votes.size(); };
    if (std::all_of(votes.begin(), votes.end(), is_small)) most = std::max(most, votes.size());
  }
  return most;
}

}  // namespace

TEST_CASE("however nine nodes or fewer lie in three or four zones, any one zone can be lost") {
  for (std::size_t a = 1; a <= 7; ++a)
    for (std::size_t b = 1; a + b < nodes_max; ++b)
      for (std::size_t c = 1; a + b + c <= nodes_max; ++c)
        for (std::size_t d = 0; a + b + c + d <= nodes_max; ++d) {
          const std::string letters =
              std::string(a, 'a') + std::string(b, 'b') + std::string(c, 'c') + std::string(d, 'd');
          CAPTURE(letters);
          const Cluster cluster{letters};
          for (const char* zone : {"a", "b", "c", "d"}) CHECK(cluster.goes_on_without(zone));
          CHECK(vital_zones(cluster.own).empty());
          CHECK(cluster.voters().size() == most_votes(letters));
        }
}

TEST_CASE("given two zones, then all vote, and it is said which zone can't be lost") {
  CHECK(Cluster{"aab"}.voters() == Nodes{1, 2, 3});
  CHECK(vital_zones(Cluster{"aab"}.own) == Zones{"a"});
  CHECK(vital_zones(Cluster{"aabb"}.own) == Zones{"a", "b"});
}

TEST_CASE("it is said how many nodes can't be spared") {
  const auto vital_without = [](const std::string& letters, const Nodes& away) {
    Cluster cluster{letters};
    for (const NodeNumber node : away) cluster.seen.are_connected[node - 1u] = false;
    return vital_nodes(cluster.own, cluster.seen.are_connected);
  };
  CHECK(vital_without("   ", {}) == 0);
  CHECK(vital_without("   ", {2}) == 2);
  CHECK(vital_without("   ", {2, 3}) == 0);  // it may only be cut off from a whole shop
  CHECK(vital_without("     ", {2}) == 0);
  CHECK(vital_without("     ", {2, 5}) == 3);
  CHECK(vital_without("aaabc", {5}) == 2);  // two of the first zone have no vote
}

TEST_CASE("given a node that has not said where it is, then zones count for nothing") {
  const Cluster cluster{"aaabc "};
  CHECK(cluster.voters().size() == 6);
  CHECK(vital_zones(cluster.own).empty());
}

TEST_CASE("given three zones, when two nodes come, then the first waits for the second to vote") {
  Cluster cluster{"abc"};
  cluster.add("a");
  CHECK(cluster.voters() == Nodes{1, 2, 3});
  CHECK(cluster.say({What::drain, 4}) == "node 4 is a learner and leads no shards");
  cluster.add("b");
  CHECK(cluster.voters() == Nodes{1, 2, 3, 4, 5});
  cluster.remove(2);
  CHECK(cluster.voters() == Nodes{1, 3, 5});
}

TEST_CASE("given a learner, when the voter of its zone is removed, then it votes instead") {
  Cluster cluster{"aabc"};
  cluster.seen.are_connected[0] = false;
  cluster.settle();
  CHECK(cluster.voters() == Nodes{1, 3, 4});  // a restart changes nothing
  cluster.remove(1);
  CHECK(cluster.voters() == Nodes{2, 3, 4});
}

TEST_CASE("given a voter is away, then nobody gives up a vote until it is back") {
  Cluster cluster{"adbc"};
  cluster.seen.are_connected[3] = false;
  cluster.zones[1] = "a";
  cluster.settle();
  CHECK(cluster.voters() == Nodes{1, 2, 3, 4});
  cluster.seen.are_connected[3] = true;
  cluster.settle();
  CHECK(cluster.voters() == Nodes{1, 3, 4});
}

TEST_CASE("given a learner's disk is lost, when it is replaced, then it is a learner again") {
  Cluster cluster{"aabc"};
  cluster.seen.are_connected[1] = false;
  cluster.seen.returning[1] = 22;
  CHECK(cluster.say({What::replace, 2}) == "");
  CHECK(store_at(cluster.own, 2) == 22);
  CHECK(cluster.voters() == Nodes{1, 3, 4});
}

}  // namespace zones_test
