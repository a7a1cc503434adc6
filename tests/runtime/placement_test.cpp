// The pure parts of partial replication: moves, preferred leaders, leader reports and fences.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "actors/runtime/placement/homes.hpp"
#include "actors/runtime/replication/rounds.hpp"
#include "consensus/operations.hpp"

namespace placement_test {

using namespace usher;
using consensus::EntryKind;

ReplicaSet on_nodes(std::initializer_list<std::size_t> nodes) {
  ReplicaSet set;
  for (const std::size_t node : nodes) set.set(node);
  return set;
}

// A shard on nodes 1 to 3 of six, led by node 1.
struct Move {
  explicit Move(ReplicaSet target) : map{7, first_replicas(6), {target}} {
    for (ReplicaId replica = 1; replica <= 3; ++replica)
      progress.peers.push_back({replica, 1'000, false, 1, true});
  }
  std::string step() {
    const NextChange next = next_move(progress, map, 1, down);
    if (!next.change) return next.is_done ? "done" : next.needs_other_leader ? "transfer" : "wait";
    const MemberChange& change = *next.change;
    CHECK(change.map_version == map.version);
    std::erase_if(progress.peers, [&](const auto& each) { return each.replica == change.replica; });
    const std::string node = std::to_string(node_of(change.replica));
    if (change.kind == EntryKind::remove_member) return "remove " + node;
    const bool is_learner = change.kind == EntryKind::add_learner;
    progress.peers.push_back({change.replica, 1'000, is_learner, 1, true});
    return (is_learner ? "add " : "promote ") + node;
  }
  void expect(std::initializer_list<std::string> steps) {
    for (const std::string& expected : steps) CHECK(step() == expected);
  }
  void retarget(ReplicaSet target) {
    map.targets = {target};
    ++map.version;
  }
  consensus::Progress::Peer& peer(NodeNumber node) {
    return *std::ranges::find_if(
        progress.peers, [node](const auto& each) { return node_of(each.replica) == node; });
  }

  PlacementMap map;
  consensus::Progress progress;
  ReplicaSet down;
};

TEST_CASE("a shard moves one replica at a time, and its leader goes last") {
  Move{on_nodes({4, 5, 6})}.expect({"add 4", "promote 4", "remove 2", "add 5", "promote 5",
                                    "remove 3", "add 6", "promote 6", "transfer"});
}

TEST_CASE("a new voter replaces the one in its own zone") {
  Move move{on_nodes({4, 5, 6})};
  move.map.zones = {"a", "b", "c", "c", "a", "b"};
  move.expect({"add 4", "promote 4", "remove 3", "add 5", "promote 5", "transfer"});
}

TEST_CASE("a target that is down does not hold up another") {
  Move move{on_nodes({1, 4, 5})};
  move.expect({"add 4"});
  move.peer(4).is_active = false;
  move.down.set(4);
  move.expect({"add 5", "promote 5", "remove 2", "wait"});
}

TEST_CASE("a live voter stays while its replacement is unreachable") {
  Move move{on_nodes({1, 2, 4})};
  move.expect({"add 4"});
  SUBCASE("as a learner") {}
  SUBCASE("as a voter") { move.expect({"promote 4"}); }
  move.peer(4).is_active = false;
  move.expect({"wait"});
  move.retarget(on_nodes({1, 2, 3}));
  move.expect({"remove 4", "done"});
}

TEST_CASE("a voter goes before its replacement only if it is not expected back") {
  Move move{on_nodes({1, 2, 4})};
  move.peer(3).is_active = false;
  move.map.nodes[2].role = Role::leaving;
  SUBCASE("briefly silent") { move.expect({"add 4", "promote 4", "remove 3"}); }
  SUBCASE("down and being removed") {
    move.down.set(3);
    move.expect({"remove 3", "add 4"});
  }
  SUBCASE("its disk was replaced") {
    move.map.nodes[2] = {replica_of(3, 0x1234'5678'0000)};
    move.expect({"remove 3", "add 4"});
  }
}

TEST_CASE("a shard that returns to a node gets a new replica ID") {
  Move move{on_nodes({1, 2, 4})};
  move.expect({"add 4", "promote 4", "remove 3", "done"});
  move.retarget(on_nodes({1, 2, 3}));
  move.expect({"add 3"});
  CHECK(generation_of(move.peer(3).replica, move.map) == move.map.version);
}

TEST_CASE("at any cluster size every node leads an equal share and has two followers") {
  constexpr std::size_t shards = 64;
  for (NodeNumber nodes = 4; nodes <= nodes_max; ++nodes) {
    CAPTURE(nodes);
    ReplicaMap targets(shards);
    for (std::size_t i = 0; i < 3 * shards; ++i)
      targets[i % shards].set(1 + i * nodes / (3 * shards));
    const auto leaders = copyset_leaders(targets, ReplicaSet{}.set());
    for (NodeNumber node = 1; node <= nodes; ++node) {
      ReplicaSet peers;
      for (std::size_t shard = 0; shard < shards; ++shard)
        if (leaders[shard] == node) peers |= targets[shard];
      CHECK(peers.test(node));
      CHECK(peers.count() == 3);
      CHECK(std::ranges::count(leaders, node) <= std::ssize(leaders) / nodes + 1);
    }
  }
}

TEST_CASE("only an eligible holder is a shard's preferred leader") {
  const ReplicaMap targets{on_nodes({1, 2, 3}), on_nodes({3, 4, 5}), on_nodes({4, 5, 6})};
  CHECK(copyset_leaders(targets, on_nodes({3, 7})) == std::vector<NodeNumber>{3, 3, 0});
}

TEST_CASE("the leader report with the highest term wins, until its sender is silent") {
  const auto in_term = [](Epoch term) { return LeaderReport{1, {{0, term, {}, 0, {}}}}; };
  LeaderReports reports{1};
  reports.hear(2, in_term(5));
  reports.hear(3, in_term(4));
  for (std::uint64_t tick = 1; tick < LeaderReports::silence_ticks_max; ++tick) reports.tick();
  CHECK(reports.leader_of(0) == 2);
  reports.tick();
  CHECK(reports.leader_of(0) == 0);
  CHECK(reports.down().test(2));
  reports.hear(2, in_term(5));
  CHECK(reports.leader_of(0) == 2);
}

// Node 1 follows shard 0 from node 2 and shard 1 from node 3. It lacks shard 2.
struct Fences {
  Fences() {
    for (ShardNumber shard = 0; shard < 3; ++shard) {
      rounds.cover(shard, shard < 2);
      rounds.route(shard, static_cast<NodeNumber>(shard + 2));
    }
  }
  ReplicaSet ask() {
    consensus::Operations operations;
    rounds.ask(operations);
    ReplicaSet asked;
    for (const auto& letter : rounds.take_letters()) {
      asked.set(letter.to);
      number = std::get<RoundAsk>(letter.frame).number;
    }
    return asked;
  }
  std::string done() {
    std::string text;
    for (const auto& one : rounds.take_done())
      text += std::to_string(one.ticket) + (one.is_fresh ? " fresh;" : " failed;");
    return text;
  }

  Rounds rounds{3, {.self = 1, .nodes = nodes_max}};
  std::uint64_t number = 0;
};

TEST_CASE_FIXTURE(Fences, "a fence asks only its shards' leaders, and waits for no other shard") {
  rounds.read_all(1);
  rounds.read_all(2, {0});
  CHECK(ask() == on_nodes({2, 3}));
  rounds.hear(2, RoundAnswer{number, {{0, 0}}});
  CHECK(done() == "2 fresh;");
  rounds.read_all(3, {0});
  for (std::uint64_t tick = 0; tick < RoundOptions{}.overtake_after; ++tick) rounds.tick();
  CHECK(ask() == on_nodes({2}));
  rounds.hear(2, RoundAnswer{number, {{0, 0}}});
  CHECK(done() == "3 fresh;");
}

TEST_CASE_FIXTURE(Fences, "a fence fails for a named shard that is absent or leaves") {
  rounds.read_all(1, {0, 2});
  rounds.read_all(2, {1});
  rounds.read_all(3);
  ask();
  rounds.hear(2, RoundAnswer{number, {{0, 0}}});
  rounds.cover(1, false);
  CHECK(done() == "1 failed;2 failed;3 fresh;");
}

TEST_CASE_FIXTURE(Fences, "a new replica becomes readable once it has passed a fence") {
  rounds.cover(2, true);
  CHECK(ask() == on_nodes({4}));
  rounds.hear(4, RoundAnswer{number, {{2, 9}}});
  rounds.on_applied(2, 8);
  CHECK(rounds.take_covered().empty());
  rounds.on_applied(2, 9);
  CHECK(rounds.take_covered() == ShardSet{2});
}

}  // namespace placement_test
