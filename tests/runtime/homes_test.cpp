// Who leads which shard when all is well (actors/runtime/homes.hpp), of three nodes that each have
// a word of the others a second later.
#include "actors/runtime/homes.hpp"

#include <doctest/doctest.h>

#include <array>
#include <vector>

using namespace usher;

namespace {

constexpr std::uint8_t spread_at = 70;
using Leaders = std::array<NodeNumber, 3>;  // of the shards 0 to 2
constexpr Leaders spread{1, 2, 3};
constexpr Leaders by(NodeNumber node) { return {node, node, node}; }

struct Nodes {
  Nodes() {
    for (Homes& node : all) node.know({1, 2, 3});
  }

  void pass(int seconds) {
    for (; seconds > 0; --seconds) {
      std::array<HomeWord, 3> words;
      for (std::size_t i = 0; i < all.size(); ++i) words[i] = all[i].look(busy[i], are_fit[i]);
      for (std::size_t from = 0; from < all.size(); ++from)
        for (std::size_t to = 0; to < all.size(); ++to)
          if (to != from && !are_away[from] && !are_away[to])
            all[to].hear(static_cast<NodeNumber>(from + 1), words[from]);
    }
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

  std::array<Homes, 3> all{Homes{1, spread_at}, Homes{2, spread_at}, Homes{3, spread_at}};
  std::array<std::uint8_t, 3> busy{10, 10, 10};
  std::array<bool, 3> are_fit{true, true, true};
  std::array<bool, 3> are_away{};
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

// Else each would send the other what it has just got.
TEST_CASE("given a first node whose program knows no such word, then each leads its share") {
  Homes second{2, spread_at};
  second.know({1, 2, 3});
  for (int second_of_silence = 0; second_of_silence < 10; ++second_of_silence)
    static_cast<void>(second.look(10, true));
  CHECK(Leaders{second.of(0), second.of(1), second.of(2)} == spread);
}

TEST_CASE("given 0 percent, then each leads its share at all times") {
  Homes node{1, 0};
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
