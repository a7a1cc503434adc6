// What an operator may do to the nodes of a cluster that runs.
#include "actors/cluster/membership/node_changes.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "actors/cluster/membership/shard_members.hpp"

namespace node_changes_test {

using namespace usher;
using What = NodeChange::What;

namespace {

const std::string at_4 = "10.0.0.4:4100";

// Three nodes that are connected, as the first one sees them.
struct Three {
  Three() {
    own = {11, Phase::founded, {11, 12, 13}, {}};
    seen.self = 1;
    seen.are_connected.resize(nodes_max);
    seen.addresses.resize(nodes_max);
    seen.returning.resize(nodes_max);
    for (NodeNumber node = 1; node <= 3; ++node) {
      seen.are_connected[node - 1u] = true;
      seen.addresses[node - 1u] = "10.0.0." + std::to_string(node) + ":4100";
    }
  }
  // As it is done: with what was kept.
  std::string change(const NodeChange& what) {
    const auto changed = change_nodes(own, what, seen);
    if (!changed) return changed.error();
    own = changed->standing;
    return "node " + std::to_string(changed->node);
  }
  std::string add(const std::string& address, StoreId store) {
    seen.newcomers[address] = store;
    const std::string told = change({What::add, 0, address});
    if (const NodeNumber node = node_of_store(own, store)) {
      seen.are_connected[node - 1u] = true;
      seen.addresses[node - 1u] = address;
    }
    return told;
  }
  // All who stay count it no longer.
  void let_go(NodeNumber node) {
    for (Placement& place : own.places)
      if (place.node == node) place.let_go_by = 0xffff;
    if (const auto next = Founding{1, 3, own}.next()) own = *next;
  }

  Standing own;
  NodesSeen seen;
};

}  // namespace

TEST_CASE(
    "given three nodes, when one knocks and is added, then it is node 4, and finds them all") {
  Three cluster;
  CHECK(cluster.change({What::add, 0, at_4}).starts_with("no join request from 10.0.0.4:4100"));
  CHECK(cluster.add(at_4, 44) == "node 4");
  CHECK(store_at(cluster.own, 4) == 44);
  for (NodeNumber node = 1; node <= 4; ++node)
    CHECK(place_at(cluster.own, node).address == "10.0.0." + std::to_string(node) + ":4100");
  const Standing before = cluster.own;
  CHECK(cluster.change({What::add, 0, at_4}) == "node 4");  // once more
  CHECK(cluster.own == before);
}

TEST_CASE("given no majority, then nothing is changed") {
  Three cluster;
  cluster.seen.are_connected[1] = cluster.seen.are_connected[2] = false;
  CHECK(cluster.add(at_4, 44).starts_with("too few nodes are connected"));
  CHECK(cluster.change({What::remove, 2})
            .ends_with("`usher cluster force` continues with this node's data"));
  CHECK(cluster.own.places.empty());
}

TEST_CASE("given one of three is dead, when another is to leave, then it is refused") {
  Three cluster;
  cluster.seen.are_connected[2] = false;
  CHECK(cluster.change({What::remove, 2}) ==
        "without node 2 only 1 of 2 nodes would be connected, which is not a quorum");
  CHECK(cluster.change({What::remove, 3}) == "node 3");  // the dead one may
  CHECK(cluster.change({What::undrain, 3}).starts_with("node 3 is being removed"));
}

// Nothing was taken any more: one of two that stay was missing, and the other could not say so.
TEST_CASE("given a node leaves, when the disk of another one is lost, then that is replaced") {
  Three cluster;
  REQUIRE(cluster.change({What::remove, 2}) == "node 2");
  cluster.seen.are_connected[2] = false;
  cluster.seen.returning[2] = 33;
  CHECK(cluster.change({What::replace, 3}) == "node 3");
  CHECK(store_at(cluster.own, 3) == 33);
}

TEST_CASE("whoever of five nodes leaves, two sides of a cut never both decide") {
  constexpr unsigned all = 31;
  for (unsigned leaving = 0; leaving <= all; ++leaving) {
    Standing cluster{11, Phase::founded, {11, 12, 13, 14, 15}, {}};
    for (NodeNumber node = 1; node <= 5; ++node) {
      Placement word = place_at(cluster, node);
      if ((leaving >> (node - 1u) & 1u) != 0) word.role = Role::leaving;
      cluster = with_word(cluster, word);
    }
    std::size_t decide = 0;
    for (unsigned side = 0; side <= all; ++side) {
      std::vector<bool> here(nodes_max), there(nodes_max);
      for (unsigned node = 0; node < 5; ++node)
        ((side >> node & 1u) != 0 ? here : there)[node] = true;
      decide += is_majority(cluster, here) ? 1u : 0u;
      CHECK_FALSE((is_majority(cluster, here) && is_majority(cluster, there)));
    }
    CHECK(decide > 0);
  }
}

// Node 4 was added, died before it had anything, and was missed for ever: with one more node away
// nobody could be added or removed any more, that one included, and no node was ready.
TEST_CASE("given a node that dies while it joins, then its cluster never counts on it") {
  Three cluster;
  REQUIRE(cluster.add(at_4, 44) == "node 4");
  cluster.seen.are_connected[3] = cluster.seen.are_connected[1] = false;
  CHECK(is_majority(cluster.own, cluster.seen.are_connected));
  Three other = cluster;
  CHECK(other.add("10.0.0.5:4100", 55) == "node 5");
  CHECK(other.change({What::remove, 4}) == "node 4");
  CHECK(other.add(at_4, 66) == "node 4");  // emptied, before it has gone
  CHECK_FALSE(counts(other.own, 4));
  CHECK(cluster.change({What::drain, 4}) == "node 4 is still joining and leads no shards");
  CHECK(cluster.change({What::admit, 4}) == "node 4");
  CHECK(counts(cluster.own, 4));
  CHECK_FALSE(is_majority(cluster.own, cluster.seen.are_connected));
}

TEST_CASE("whoever is admitted, two sides of a cut never both decide, before and behind it") {
  constexpr unsigned nodes = 5, all = 31;
  const auto side_of = [](unsigned bits) {
    std::vector<bool> side(nodes_max);
    for (unsigned node = 0; node < nodes; ++node) side[node] = (bits >> node & 1u) != 0;
    return side;
  };
  for (unsigned joining = 1; joining < all; ++joining) {
    const bool is_one = (joining & (joining - 1)) == 0;
    Standing before{11, Phase::founded, {11, 12, 13, 14, 15}, {}};
    for (NodeNumber node = 1; node <= nodes; ++node) {
      Placement word = place_at(before, node);
      word.is_joining = (joining >> (node - 1u) & 1u) != 0;
      before = with_word(before, word);
    }
    for (NodeNumber node = 1; node <= nodes; ++node) {
      if (!place_at(before, node).is_joining) continue;
      Placement word = place_at(before, node);
      word.is_joining = false;
      const Standing behind = with_word(before, word);
      for (unsigned side = 0; side <= all; ++side) {
        const auto here = side_of(side), there = side_of(all & ~side);
        CHECK_FALSE((is_majority(before, here) && is_majority(before, there)));
        // Where several join, the metadata log orders their admissions.
        CHECK_FALSE((is_one && is_majority(before, here) && is_majority(behind, there)));
      }
    }
  }
}

// Found by the simulation: nothing was taken any more, though all shards had leaders.
TEST_CASE("given two nodes and one that joins, when a disk is lost, then it can be replaced") {
  Three cluster;
  REQUIRE(cluster.change({What::remove, 3}) == "node 3");
  cluster.let_go(3);
  REQUIRE(cluster.add(at_4, 44) == "node 4");
  cluster.seen.are_connected[0] = true, cluster.seen.are_connected[1] = false;
  cluster.seen.returning[1] = 22;
  CHECK(cluster.change({What::replace, 2}) == "node 2");
  cluster.seen.are_connected[3] = false;
  CHECK(cluster.change({What::remove, 4}).starts_with("too few nodes are connected"));
}

// It left, and the shard's leader gave it the vote that it had been about to give.
TEST_CASE("given a node that is joining, then it can be removed when it is dead, or votes") {
  Three cluster;
  REQUIRE(cluster.add(at_4, 44) == "node 4");
  std::vector<std::size_t> votes(nodes_max);
  votes[0] = votes[1] = votes[2] = 64;
  votes[3] = 63;
  CHECK(why_not_remove(cluster.own, 4, votes, true).value_or("").starts_with("node 4 is joining"));
  CHECK_FALSE(why_not_remove(cluster.own, 4, votes, false));
  votes[3] = 64;
  CHECK_FALSE(why_not_remove(cluster.own, 4, votes, true));
}

// Each was refused, as the other one did not vote yet.
TEST_CASE("given one node and two that died while they joined, then those can be removed") {
  Standing own{11, Phase::founded, {11}, {}};
  for (const NodeNumber node : {NodeNumber{2}, NodeNumber{3}})
    own = with_word(own, Placement{node, node, Role::member, 10u + node, at_4, 0, true});
  std::vector<std::size_t> votes(nodes_max);
  votes[0] = 64;
  CHECK_FALSE(why_not_remove(own, 2, votes, false));
  CHECK(why_not_remove(own, 1, votes, true));
}

TEST_CASE("a node can be spared when those that are here have a majority in every shard") {
  const auto is_spared = [](std::vector<std::size_t> votes, std::vector<bool> are_connected) {
    return can_be_spared(1, votes, are_connected, 64);
  };
  CHECK(is_spared({64, 64, 64}, {true, true, true}));
  CHECK(is_spared({64, 64, 64, 64, 64}, {true, true, true, true, false}));
  CHECK(is_spared({0, 64, 64, 64}, {true, true, true, false}));  // it has no vote
  CHECK_FALSE(is_spared({64}, {true}));
  CHECK_FALSE(is_spared({64, 64}, {true, true}));
  CHECK_FALSE(is_spared({64, 64, 64}, {true, true, false}));
  CHECK_FALSE(is_spared({64, 64, 63}, {true, true, true}));  // one is still joining
  CHECK_FALSE(is_spared({0, 0, 0}, {true, true, true}));     // nobody leads yet
}

TEST_CASE("given all but one are drained, then somebody has to lead") {
  Three cluster;
  CHECK(cluster.change({What::drain, 1}) == "node 1");
  CHECK(cluster.change({What::drain, 2}) == "node 2");
  CHECK(cluster.change({What::drain, 3}).starts_with("no node would be left to lead"));
  CHECK(cluster.change({What::undrain, 1}) == "node 1");
  CHECK(cluster.change({What::drain, 3}) == "node 3");
}

TEST_CASE("given a node leaves, then it has gone when all who stay have let it go, and for ever") {
  Three cluster;
  REQUIRE(cluster.add(at_4, 44) == "node 4");
  REQUIRE(cluster.change({What::remove, 2}) == "node 2");
  CHECK(place_at(cluster.own, 2).role == Role::leaving);
  CHECK(store_at(cluster.own, 2) == 12);
  cluster.let_go(2);
  CHECK(place_at(cluster.own, 2).role == Role::gone);
  CHECK(store_at(cluster.own, 2) == 0);
  CHECK(cluster.change({What::replace, 2}) == "there is no node 2: the nodes are 1, 3, 4");
  // Whoever has its old directory is told so, also by one that had heard nothing.
  const Standing old{12, Phase::founded, {11, 12, 13}, {}};
  CHECK(Founding{1, 3, cluster.own}.refusal(2, old) == words_for_removed(2));
  // Nor is an empty disk a lost one: nobody could replace it.
  const Standing empty{77, Phase::unfounded, {}, {}};
  CHECK(Founding{1, 3, cluster.own}.refusal(2, empty) == words_for_removed(2));
  CHECK(Founding{2, 3, empty}.refusal(1, cluster.own) == words_for_removed(2));
  const auto farewell = Founding{2, 3, old}.farewell(cluster.own);
  REQUIRE(farewell);
  CHECK(place_at(*farewell, 2).role == Role::gone);
}

TEST_CASE("given nine nodes, then no more; a number is used again when there is no other") {
  Three cluster;
  for (StoreId store = 4; store <= nodes_max; ++store)
    CHECK(cluster.add("10.0.0." + std::to_string(store) + ":4100", 40 + store) ==
          "node " + std::to_string(store));
  CHECK(cluster.add("10.0.0.10:4100", 50).starts_with("a cluster has at most 9 nodes"));
  REQUIRE(cluster.change({What::remove, 5}) == "node 5");
  cluster.let_go(5);
  CHECK(cluster.add("10.0.0.10:4100", 50) == "node 5");
  CHECK(place_at(cluster.own, 5).role == Role::member);
}

TEST_CASE("given two words on one place, then all agree on one of them, whoever heard it first") {
  Three one, other;
  REQUIRE(one.add(at_4, 44) == "node 4");
  REQUIRE(other.add("10.0.0.5:4100", 55) == "node 4");
  Founding here{1, 3, one.own},
      there{2, 3, {12, Phase::founded, {11, 12, 13}, {}, other.own.places}};
  here.hear(2, there.own());
  there.hear(1, here.own());
  const auto heard_here = here.next(), heard_there = there.next();
  const Standing now_here = heard_here.value_or(here.own());
  const Standing now_there = heard_there.value_or(there.own());
  CHECK(now_here.places == now_there.places);
  CHECK(store_at(now_here, 4) == 55);
}

// Each was said to the node that it was not about, before one had heard of the other. So both had
// left, and a cluster of two was gone for ever.
TEST_CASE("given two nodes, when both are removed at once, then one stays, and all agree which") {
  const std::vector<StoreId> stores{11, 12};
  const auto without = [&](NodeNumber self, NodeNumber other) {
    const Standing own{stores[self - 1u], Phase::founded, stores, {}};
    Placement word = place_at(own, other);
    word.role = Role::leaving;
    return Founding{self, 2, with_word(own, word)};
  };
  Founding here = without(1, 2), there = without(2, 1);
  here.hear(2, there.own());
  there.hear(1, here.own());
  const auto now_here = here.next(), now_there = there.next();
  REQUIRE((now_here && now_there));
  CHECK(now_here->places == now_there->places);
  CHECK(place_at(*now_here, 1).role == Role::member);
  CHECK(place_at(*now_here, 2).role == Role::leaving);
}

// The first by number stayed, whoever that was.
TEST_CASE("given a dead node was removed, when both others are at once, then one of them stays") {
  Three two;
  two.seen.are_connected[0] = false;
  two.seen.self = 2;
  REQUIRE(two.change({What::remove, 1}) == "node 1");
  Three three = two;
  REQUIRE(two.change({What::remove, 3}) == "node 3");
  REQUIRE(three.change({What::remove, 2}) == "node 2");
  Founding all{2, 3, two.own};
  all.hear(3, three.own);
  const auto now = all.next();
  REQUIRE(now);
  CHECK(place_at(*now, 1).role == Role::leaving);
  CHECK(place_at(*now, 2).role == Role::member);
}

TEST_CASE("a shard is moved to a node that can lead, until that is undone or leads are balanced") {
  Three cluster;
  const auto move = [&](ShardNumber shard, NodeNumber to) {
    return cluster.change({.what = What::move, .node = to, .shard = shard});
  };
  const WantedHomes& homes = cluster.own.leads.homes;
  CHECK(move(7, 4) == "there is no node 4: the nodes are 1, 2, 3");
  REQUIRE(cluster.change({What::drain, 3}) == "node 3");
  CHECK(move(7, 3).starts_with("node 3 cannot lead"));
  CHECK(move(7, 2) == "node 2");
  const Standing before = cluster.own;
  CHECK(move(7, 2) == "node 2");  // once more
  CHECK(cluster.own.leads == before.leads);
  CHECK(move(8, 1) == "node 1");
  (void)cluster.change({.what = What::unmove, .shard = 7});
  CHECK(homes == WantedHomes{false, {{8, 1}}});
  (void)cluster.change({What::balance});
  CHECK(homes == WantedHomes{true, {}});
  for (ShardNumber shard = 0; shard < WantedHomes::moved_max; ++shard)
    REQUIRE(move(shard, 2) == "node 2");
  CHECK(move(WantedHomes::moved_max, 2).starts_with("at most 256 shards can be moved"));
  cluster.seen.are_connected[1] = false;
  CHECK(move(0, 2) == "node 2 is not connected");
}

TEST_CASE("a node that leaves is not said to be added, and its removal can be repeated") {
  Three cluster;
  REQUIRE(cluster.add(at_4, 44) == "node 4");
  REQUIRE(cluster.change({What::remove, 4}) == "node 4");
  for (const NodeChange& back : {NodeChange{What::add, 0, at_4}, NodeChange{What::replace, 4}})
    CHECK(cluster.change(back).starts_with("node 4 is being removed"));
  cluster.let_go(4);
  CHECK(cluster.change({What::remove, 4}) == "node 4");
  CHECK(cluster.change({What::remove, 5}).starts_with("there is no node 5"));
}

TEST_CASE("a shard that was moved to a node is so no longer when that has gone") {
  Three cluster;
  REQUIRE(cluster.change({.what = What::move, .node = 3, .shard = 7}) == "node 3");
  REQUIRE(cluster.change({What::remove, 3}) == "node 3");
  (void)cluster.change({What::forget});
  CHECK_FALSE(cluster.own.leads.homes.moved.empty());
  cluster.let_go(3);
  (void)cluster.change({What::forget});
  CHECK(cluster.own.leads.homes.moved.empty());
}

// The settings name the machine that was removed, so nobody knocked from there.
TEST_CASE("a later node that has the number of a first one is replaced where it is") {
  Three cluster;
  cluster.own = with_word(cluster.own, {.node = 2, .store = 22, .address = at_4});
  cluster.seen.are_connected[1] = false;
  cluster.seen.newcomers[at_4] = 23;
  for (const NodeChange& back : {NodeChange{What::add, 0, at_4}, NodeChange{What::replace, 2}})
    CHECK(store_at(change_nodes(cluster.own, back, cluster.seen).value().standing, 2) == 23);
}

TEST_CASE("who knocks from where a node was before it moved is a further one") {
  Three cluster;
  REQUIRE(cluster.add(at_4, 44) == "node 4");  // by that all addresses are written down
  const std::string former = std::exchange(cluster.seen.addresses[1], "10.0.0.22:4100");
  cluster.seen.are_connected[1] = false;
  CHECK(cluster.add(former, 55) == "node 5");
}

// Status, readiness and the refusal of its removal all said that nothing was amiss.
TEST_CASE("a second node that dies while it joins may be needed, and that is said") {
  Three cluster;
  cluster.own = {11, Phase::founded, {11}, {}};
  cluster.own =
      with_word(cluster.own, {.node = 2, .store = 22, .address = at_4, .is_joining = true});
  CHECK(missing_second(cluster.own, cluster.seen.are_connected) == 0);
  cluster.seen.are_connected[1] = false;
  CHECK(missing_second(cluster.own, cluster.seen.are_connected) == 2);
  const std::vector<std::size_t> no_leaders(nodes_max);
  CHECK(
      why_not_remove(cluster.own, 2, no_leaders, false).value().ends_with("`usher cluster force`"));
}

TEST_CASE("a node that is forced is a majority, and no former store is ever let in again") {
  Three cluster;
  REQUIRE(cluster.add(at_4, 44) == "node 4");
  REQUIRE(cluster.change({What::remove, 3}) == "node 3");
  const Standing before = cluster.own;
  StoreId drawn = 100;
  cluster.own = forced(before, 2, [&] { return ++drawn; });
  cluster.seen.self = 2;
  cluster.seen.are_connected.assign(nodes_max, false);
  cluster.seen.are_connected[1] = true;
  CHECK(is_majority(cluster.own, cluster.seen.are_connected));
  CHECK(cluster.own.store == store_at(cluster.own, 2));
  CHECK(store_at(cluster.own, 3) == 0);
  for (const NodeNumber node : {NodeNumber{1}, NodeNumber{4}}) {
    Standing former = before;
    former.store = store_at(before, node);
    CHECK(Founding{2, 3, cluster.own}.refusal(node, former));
    CHECK(Founding{node, 3, former}.refusal(2, cluster.own));
  }
  cluster.seen.returning[0] = 21;
  CHECK(cluster.change({What::replace, 1}) == "node 1");
  CHECK(is_majority(cluster.own, cluster.seen.are_connected));  // it has nothing yet
  CHECK(cluster.change({What::remove, 4}) == "node 4");
}

}  // namespace node_changes_test
