// Who leads which shard when all is well (actors/runtime/placement/homes.hpp), of three nodes that
// each have a word of the others a second later.
#include "actors/runtime/placement/homes.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>
#include <vector>

#include "actors/runtime/placement/lead_offers.hpp"

namespace homes_test {

using namespace usher;

namespace {

constexpr std::uint8_t spread_at = 70;
using Leaders = std::array<NodeNumber, 3>;  // of the shards 0 to 2
constexpr Leaders spread{1, 2, 3};
constexpr Leaders by(NodeNumber node) { return {node, node, node}; }

Homes homes_at(NodeNumber self, std::uint8_t busy_from = spread_at) {
  return Homes{{.self = self, .founders = 3, .shard_count = 3, .spread_at = busy_from}};
}

// The nodes of which it has a bit, the lowest for node 1.
std::vector<NodeNumber> nodes_in(unsigned set) {
  std::vector<NodeNumber> nodes;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if ((set >> (node - 1u) & 1u) != 0) nodes.push_back(node);
  return nodes;
}

struct Nodes {
  Nodes() {
    for (Homes& node : all) node.know({1, 2, 3});
  }

  void pass(int seconds) {
    for (; seconds > 0; --seconds) {
      std::array<HomeWord, 3> words;
      for (std::size_t i = 0; i < all.size(); ++i) words[i] = all[i].look(busy[i], are_fit[i]);
      for (NodeNumber from = 1; from <= all.size(); ++from)
        for (NodeNumber to = 1; to <= all.size(); ++to) {
          if (to == from || are_away[from - 1u] || are_away[to - 1u]) continue;
          if (apart.contains(std::minmax(from, to))) continue;
          all[to - 1u].hear(from, words[from - 1u]);
          all[to - 1u].hear(from, all[from - 1u].heard());
        }
    }
  }
  void cut(NodeNumber one, NodeNumber other) {
    apart.insert(std::minmax(one, other));
    all[one - 1u].lose(other);
    all[other - 1u].lose(one);
  }
  void lose(NodeNumber node) {
    are_away[node - 1u] = true;
    for (std::size_t other = 0; other < all.size(); ++other)
      if (other + 1 != node) all[other].lose(node);
  }
  // As that node sees it.
  [[nodiscard]] Leaders seen_by(NodeNumber node) const {
    const Homes& homes = all[node - 1u];
    return {homes.of(0), homes.of(1), homes.of(2)};
  }
  [[nodiscard]] bool all_see(const Leaders& leaders) const {
    return seen_by(1) == leaders && seen_by(2) == leaders && seen_by(3) == leaders;
  }

  std::array<Homes, 3> all{homes_at(1), homes_at(2), homes_at(3)};
  std::array<std::uint8_t, 3> busy{10, 10, 10};
  std::array<bool, 3> are_fit{true, true, true};
  std::array<bool, 3> are_away{};
  std::set<std::pair<NodeNumber, NodeNumber>> apart;
};

}  // namespace

TEST_CASE("given processors to spare, then the first node leads all, from the start on") {
  Nodes nodes;
  CHECK(nodes.all_see(by(1)));
  nodes.pass(100);
  CHECK(nodes.all_see(by(1)));
}

TEST_CASE("given the node that leads is busy, then each leads its share") {
  Nodes nodes;
  nodes.busy[1] = 100;  // that another one is busy has nothing to do with leads
  nodes.pass(10);
  CHECK(nodes.all_see(by(1)));
  nodes.busy[0] = spread_at;
  nodes.pass(1);
  CHECK(nodes.all_see(spread));
}

TEST_CASE("one node leads all again when it could do the work of all for a minute") {
  Nodes nodes;
  nodes.busy = {spread_at, 10, 10};
  nodes.pass(1);
  nodes.busy = {20, 10, 10};  // half of what makes a node busy is left for a crowd
  nodes.pass(100);
  CHECK(nodes.all_see(spread));
  nodes.busy = {10, 10, 10};
  nodes.pass(50);
  nodes.busy = {30, 10, 10};  // a moment's crowd begins the minute anew
  nodes.pass(1);
  nodes.busy = {10, 10, 10};
  nodes.pass(50);
  CHECK(nodes.all_see(spread));
  nodes.pass(11);
  CHECK(nodes.all_see(by(1)));
}

TEST_CASE("given the first node is away, unfit or may not lead, then the next one leads all") {
  Nodes nodes;
  nodes.pass(1);
  SUBCASE("away") {
    nodes.lose(1);
    CHECK(nodes.seen_by(2) == by(2));
    CHECK(nodes.seen_by(3) == by(2));
    nodes.are_away[0] = false;
    nodes.pass(1);
    CHECK(nodes.all_see(by(1)));
  }
  SUBCASE("its disk is slow, or it ends") {
    nodes.are_fit[0] = false;
    nodes.pass(1);
    CHECK(nodes.all_see(by(2)));
    nodes.are_fit = {false, false, false};  // then somebody has to
    nodes.pass(1);
    CHECK(nodes.all_see(by(1)));
  }
  SUBCASE("it is drained") {
    for (Homes& node : nodes.all) node.know({2, 3});
    CHECK(nodes.all_see(by(2)));
  }
}

// It was offered them again and again, and each offer stops a shard's writes.
TEST_CASE("given each leads its share, then the others share that of one who is away or unfit") {
  Homes homes{{.self = 1, .founders = 3, .shard_count = 6, .spread_at = 0}};
  homes.know({1, 2, 3});
  const auto leaders = [&] {
    std::vector<NodeNumber> all;
    for (ShardNumber shard = 0; shard < 6; ++shard) all.push_back(homes.of(shard));
    return all;
  };
  SUBCASE("away") { homes.lose(3); }
  SUBCASE("unfit") { homes.hear(3, HomeWord{.is_fit = false}); }
  CHECK(leaders() == std::vector<NodeNumber>{1, 2, 1, 1, 2, 2});
  homes.lose(2);
  CHECK(leaders() == std::vector<NodeNumber>(6, 1));
  for (const NodeNumber node : {NodeNumber{2}, NodeNumber{3}}) homes.hear(node, HomeWord{});
  CHECK(leaders() == std::vector<NodeNumber>{1, 2, 3, 1, 2, 3});
}

// Else each would send the other what it has just got.
TEST_CASE("given a first node whose program knows no such word, then each leads its share") {
  Homes second = homes_at(2);
  second.know({1, 2, 3});
  for (int second_of_silence = 0; second_of_silence < 10; ++second_of_silence)
    static_cast<void>(second.look(10, true));
  CHECK(Leaders{second.of(0), second.of(1), second.of(2)} == spread);
}

TEST_CASE("given 0 percent, then each leads its share at all times") {
  Homes node = homes_at(1, 0);
  node.know({1, 2, 3});
  for (int second = 0; second < 200; ++second) {
    static_cast<void>(node.look(0, true));
    REQUIRE(Leaders{node.of(0), node.of(1), node.of(2)} == spread);
  }
}

TEST_CASE("given an operator wants it, then each leads its share though one could do all") {
  Nodes nodes;
  for (Homes& node : nodes.all) node.want({true, {}});
  nodes.pass(100);
  CHECK(nodes.all_see(spread));
  for (Homes& node : nodes.all) node.want({});
  CHECK(nodes.all_see(by(1)));
}

TEST_CASE("given a shard that was moved, then it is at home there whenever that node can lead") {
  Nodes nodes;
  for (Homes& node : nodes.all) node.want({false, {{1, 3}}});
  CHECK(nodes.all_see({1, 3, 1}));
  nodes.are_fit[2] = false;
  nodes.pass(1);
  CHECK(nodes.all_see(by(1)));
  nodes.are_fit[2] = true;
  nodes.pass(1);
  CHECK(nodes.all_see({1, 3, 1}));
  for (Homes& node : nodes.all) node.know({1, 2});  // it is drained
  CHECK(nodes.all_see(by(1)));
}

TEST_CASE("whichever nodes may lead, their shares differ by one shard at most") {
  for (const ShardNumber shards : std::array<ShardNumber, 3>{1, 7, 64})
    for (const NodeNumber founders : std::array<NodeNumber, 3>{1, 3, 5})
      for (unsigned set = 1; set < 1u << nodes_max; ++set) {
        const auto nodes = nodes_in(set);
        const auto shares = deal_shares(shards, founders, nodes);
        const auto least = static_cast<std::ptrdiff_t>(shards / nodes.size());
        std::ptrdiff_t dealt = 0;
        for (const NodeNumber node : nodes) {
          const auto share = std::count(shares.begin(), shares.end(), node);
          REQUIRE((share == least || share == least + 1));
          dealt += share;
        }
        REQUIRE(dealt == shards);
      }
}

// Each lead that moves leaves its aggregates behind, and they are read again.
TEST_CASE("given a node that comes or is drained, then no share moves but its own") {
  for (unsigned count = 2; count <= nodes_max; ++count) {
    const unsigned all = (1u << count) - 1;
    const auto with = deal_shares(64, count < 3 ? 1 : 3, nodes_in(all));
    for (NodeNumber node = 1; node <= count; ++node) {
      const auto without = deal_shares(64, count < 3 ? 1 : 3, nodes_in(all & ~(1u << (node - 1u))));
      for (std::size_t shard = 0; shard < with.size(); ++shard)
        REQUIRE((with[shard] == without[shard] || with[shard] == node));
    }
  }
}

TEST_CASE("given a founder that may not lead, then the others keep their shares") {
  Homes node = homes_at(1, 0);
  node.know({2, 3});
  CHECK(Leaders{node.of(0), node.of(1), node.of(2)} == Leaders{2, 2, 3});
}

// That one was ready, and answered every request with 503 for as long as the link was down.
TEST_CASE("given two nodes that can't reach each other, then the one leads that reaches both") {
  Nodes nodes;
  SUBCASE("one has led all") {}
  SUBCASE("each has led its share") { nodes.busy[0] = spread_at; }
  nodes.pass(3);
  nodes.cut(1, 3);
  nodes.pass(2);
  CHECK(nodes.all[0].missed() == 0);  // as when a node has just ended
  nodes.pass(3);
  CHECK(nodes.all_see(by(2)));
  CHECK(Leaders{nodes.all[0].missed(), nodes.all[1].missed(), nodes.all[2].missed()} ==
        Leaders{3, 0, 1});
  nodes.apart.clear();
  nodes.pass(3);
  CHECK(nodes.all[0].missed() == 0);
  CHECK(nodes.all_see(by(2)));  // it may be down again in a moment
  nodes.pass(20);
  CHECK(nodes.seen_by(3)[0] == 1);
}

TEST_CASE("given a link that is mostly down, but never for long, then leads go all the same") {
  Nodes nodes;
  nodes.pass(3);
  for (int times = 0; times < 4; ++times) {
    nodes.cut(1, 3);
    nodes.pass(2);
    nodes.apart.clear();
    nodes.pass(2);
  }
  CHECK(nodes.all_see(by(2)));
}

TEST_CASE("given a node that nobody reaches, then nobody misses it") {
  Nodes nodes;
  nodes.pass(3);
  nodes.lose(3);
  for (int second = 0; second < 10; ++second) {
    nodes.pass(1);
    CHECK(nodes.seen_by(2) == by(1));
  }
}

// Its shards stood still for a third of each second, though two healthy nodes were there.
TEST_CASE(
    "given a home that takes no lead, then it is offered one ever less often, until it does") {
  LeadOffers offers;
  NodeNumber leader = 2;
  const auto offers_in = [&](int seconds) {
    int made = 0;
    for (; seconds > 0; --seconds) {
      offers.look([&](ShardNumber) { return leader; });
      if (offers.rests(1)) continue;
      offers.made(0, 1);
      ++made;
    }
    return made;
  };
  CHECK(offers_in(2) == 2);
  CHECK(offers_in(100) < 10);
  CHECK_FALSE(offers.rests(3));
  leader = 1;
  CHECK(offers_in(LeadOffers::rest_max + 2) > 1);
  CHECK(offers_in(10) == 10);
}

}  // namespace homes_test
