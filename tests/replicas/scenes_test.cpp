// Scenes of three replicators with the real core, played by hand: seeds meet them seldom, or can't
// tell them from what may happen.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <utility>
#include <variant>

#include "tests/replicas/scene.hpp"

namespace scenes_test {

using namespace usher;
using namespace usher::scenes;

// Else it would need the next copy at once, and so on for as long as anybody writes.
TEST_CASE("given a replica that gets a copy while others write, then it needs no second one") {
  constexpr std::size_t log_bytes_max = 4'000;
  Scene scene{log_bytes_max};
  Scene::Node& leader = scene.at(1);
  Scene::Node& late = scene.at(3);
  const std::size_t before = leader.replicator->log_bytes();
  scene.write(0, 4);
  const std::size_t entry_bytes = (leader.replicator->log_bytes() - before) / 4;
  late.is_away = true;
  scene.write(0, static_cast<int>(3 * log_bytes_max / entry_bytes));
  late.is_away = false;
  scene.hold_copies_of(0);
  scene.pass(30);
  scene.write(0, static_cast<int>(3 * log_bytes_max / 2 / entry_bytes));
  CHECK(late.copies == 0);
  scene.release_copies();
  scene.pass(60);
  CHECK(late.copies == 1);
  CHECK(late.journal->applied_end(0) == leader.journal->applied_end(0));
}

// Its first part set back what the parts of the first copy had brought: sold tickets were for sale.
TEST_CASE("given a copy whose end waits for a sync, then no part of a second one passes it") {
  Scene scene{/*log_bytes_max=*/1'000};
  Scene::Node& late = scene.at(3);
  late.is_away = true;
  scene.write(0, 100);
  late.is_away = false;
  scene.loses = [](NodeNumber, NodeNumber, std::string_view bytes) {
    const auto frame = parse_frame(bytes);
    const auto* piece = std::get_if<CopyPiece>(&frame.value());
    return piece && piece->records.empty();  // the last one
  };
  scene.pass(20);
  REQUIRE(late.parts.size() > 1);
  const auto of_first_copy = std::exchange(late.parts, {});
  late.has_hung_disk = true;
  scene.write(1, 1);
  scene.loses = {};
  scene.pass(100);
  REQUIRE(late.copies == 1);
  REQUIRE(late.parts.size() == 1);
  scene.repair_disk(late);
  scene.pass(100);
  CHECK(late.journal->applied_end(0) == scene.at(1).journal->applied_end(0));
  CHECK(*late.store.get(Family::views, row_of_parts, Reach::disk) == of_first_copy.back());
}

// The store forgot nothing behind that entry, neither copies nor what came live, and a start read
// it all into memory.
TEST_CASE("given an entry that waits for its shard's copy, then the log behind it does not") {
  Scene scene{/*log_bytes_max=*/1'000};
  Scene::Node& late = scene.at(1);
  scene.at(2).is_away = scene.at(3).is_away = true;
  scene.write(0, 1);
  scene.at(2).is_away = scene.at(3).is_away = false;
  late.is_away = true;
  scene.pass(100);
  scene.write(0, 100);
  scene.hold_copies_of(0);
  late.is_away = false;
  scene.pass(20);
  scene.write(1, 3);
  REQUIRE(late.journal->waiting(0).size() == 1);
  const RedoNumber first = late.journal->holding_up();
  REQUIRE(first != 0);
  scene.pass(static_cast<int>(ReplicaOptions{}.log_again_after) + 2);
  scene.write(1, 1);
  CHECK(late.journal->holding_up() > first);
  CHECK(late.journal->waiting(0).size() == 1);
  scene.release_copies();
  scene.pass(200);
  CHECK(late.journal->applied_end(0) == scene.at(2).journal->applied_end(0));
}

// Raft forgets who is active once in each election time-out. With one of a second, a leader that
// looked just then saw nobody, each time.
TEST_CASE("given an election time-out as long as the time between looks, then a drain ends") {
  consensus::CoreConfig config;
  config.election_ticks =
      static_cast<decltype(config.election_ticks)>(ReplicaOptions{}.home_interval);
  constexpr ShardNumber shards = 60;
  Scene scene{1 << 20, /*is_restored=*/false, shards, config};
  scene.at(1).is_away = true;  // elections end at any tick
  scene.pass(200);
  scene.at(1).is_away = false;
  for (const NodeNumber node : {NodeNumber{2}, NodeNumber{3}}) scene.give_role(node, Role::drained);
  scene.pass(600);
  CHECK(scene.at(1).leads.size() == shards);
}

TEST_CASE("given nodes that keep up, then none keeps a log; for one that is away they do") {
  Scene scene;
  Scene::Node& late = scene.at(3);
  scene.write(0, 50);
  scene.pass(20);
  for (NodeNumber node = 1; node <= 3; ++node) CHECK(scene.at(node).replicator->log_bytes() == 0);

  late.is_away = true;
  scene.write(0, 50);
  scene.pass(100);
  for (NodeNumber node = 1; node <= 2; ++node) CHECK(scene.at(node).replicator->log_bytes() > 0);

  late.is_away = false;
  scene.pass(200);
  CHECK(late.journal->applied_end(0) == scene.at(1).journal->applied_end(0));
  CHECK(late.copies == 0);
  for (NodeNumber node = 1; node <= 3; ++node) CHECK(scene.at(node).replicator->log_bytes() == 0);
}

// Of four nodes three have to write something down, of three two. So all clients waited for one
// that was busy with copies of other shards.
TEST_CASE("given a fourth node that still gets copies, then it has no vote anywhere") {
  constexpr std::size_t log_bytes_max = 4'000;
  Scene scene{log_bytes_max};
  scene.write(0, 400);
  scene.write(3, 1);
  REQUIRE(scene.leader_of(0) == scene.leader_of(3));
  scene.hold_copies_of(0);
  scene.join();
  scene.pass(100);
  CHECK(scene.voters_of(3) == 3);
  scene.release_copies();
  scene.pass(100);
  for (const int shard : {0, 3}) CHECK(scene.voters_of(static_cast<ShardNumber>(shard)) == 4);
}

// It synced each write as the others do, and took the processors that these needed for it.
TEST_CASE("given a node without its vote yet, then it hears of writes with the next tick") {
  Scene scene{/*log_bytes_max=*/4'000};
  scene.write(0, 400);
  scene.hold_copies_of(0);
  scene.join();
  scene.pass(100);
  const auto lacks = [&](NodeNumber node) {
    return scene.at(1).journal->log_end(3).index - scene.at(node).journal->log_end(3).index;
  };
  scene.write(3, 5);
  CHECK(lacks(2) == 0);
  CHECK(lacks(4) == 5);
  scene.pass(1);
  CHECK(lacks(4) == 0);
  scene.release_copies();  // and from the moment at which a write may wait for it: at once
  for (int left = 100; left > 0 && scene.voters_of(3) < 4; --left) scene.pass(1);
  scene.write(3, 5);
  CHECK(lacks(4) == 0);
}

// A leader asks only now and then who the nodes are. In between it had decided to give the vote,
// and then a shard waited for one that was on its way out.
TEST_CASE("given a node that is told to leave before it has its votes, then it gets none") {
  for (int ticks = 0; ticks < 60; ++ticks) {
    CAPTURE(ticks);
    Scene scene;
    scene.join();
    scene.pass(ticks);
    std::array<std::size_t, shard_count> voters{};
    for (ShardNumber shard = 0; shard < shard_count; ++shard)
      voters[shard] = scene.voters_of(shard);
    scene.give_role(4, Role::leaving);
    for (int left = 20; left > 0; --left) {
      scene.pass(1);
      for (ShardNumber shard = 0; shard < shard_count; ++shard)
        REQUIRE(scene.voters_of(shard) <= voters[shard]);
    }
  }
}

// It led a shard of which it was no member, for ever, and nothing could be written there.
TEST_CASE("given a node that inherits its own removal and is to stay, then it gets its vote back") {
  constexpr ShardNumber shard = 2;  // at home on node 3
  const auto changes_members = [](std::string_view bytes) {
    const auto frame = parse_frame(bytes);
    const auto* said = std::get_if<CoreMessages>(&frame.value());
    return said && std::ranges::any_of(said->messages, [](const CoreMessages::One& one) {
             return one.shard == shard && !one.entries.empty() &&
                    change_in(read_entry(one.entries.back()), Scene::cluster);
           });
  };
  Scene scene;
  NodeNumber proposer = 0;
  scene.loses = [&](NodeNumber from, NodeNumber to, std::string_view frame) {
    if (!changes_members(frame) || (proposer != 0 && from != proposer))
      return from == proposer || to == proposer;
    proposer = from;
    return to != 3;
  };
  scene.give_role(3, Role::leaving);
  for (int ticks = 0; proposer == 0 && ticks < 200; ++ticks) scene.pass(1);
  REQUIRE(proposer != 0);
  scene.give_role(3, Role::member);
  scene.at(proposer).is_away = true;
  for (int ticks = 0; scene.leader_of(shard) == 0 && ticks < 200; ++ticks) scene.pass(1);
  REQUIRE(scene.leader_of(shard) == 3);
  scene.loses = {};
  scene.at(proposer).is_away = false;
  scene.pass(400);
  CHECK(scene.voters_of(shard) == 3);
  scene.write(shard, 1);
}

// They would have handed them to each other for as long as the third one was away.
TEST_CASE("given nodes that are drained and nobody else is there, then each keeps what it leads") {
  Scene scene;
  scene.at(3).is_away = true;
  scene.pass(100);
  const auto leads = [&](NodeNumber node) { return scene.at(node).leads; };
  const auto before = std::pair{leads(1), leads(2)};
  REQUIRE(before.first.size() + before.second.size() == shard_count);
  for (const NodeNumber node : {NodeNumber{1}, NodeNumber{2}}) scene.give_role(node, Role::drained);
  for (int left = 20; left > 0; --left) {
    scene.pass(20);
    CHECK(std::pair{leads(1), leads(2)} == before);
  }
  scene.at(3).is_away = false;
  scene.pass(200);
  CHECK(scene.at(3).leads.size() == shard_count);
}

// Four a second, however many there were: with 1,024 shards `usher cluster balance` took 105 s.
TEST_CASE("given many shards, then their leads are home again as soon as those of few") {
  constexpr ShardNumber shards = 384;
  Scene scene{1 << 20, /*is_restored=*/false, shards};
  scene.give_role(3, Role::drained);
  scene.pass(200);
  REQUIRE(scene.at(3).leads.empty());
  scene.give_role(3, Role::member);
  scene.pass(160);
  CHECK(scene.at(3).leads.size() == shards / 3);
}

// Clients' copies from before the restore must not pass for what is there now, whomever they ask.
TEST_CASE("given a restored shop, then also a node that joins it knows that it was restored") {
  Scene scene{1 << 20, /*is_restored=*/true};
  scene.join();
  CHECK_FALSE(is_after_restore(scene.at(4).replicator->newest_epoch()));
  scene.pass(400);
  for (NodeNumber node = 1; node <= 4; ++node)
    CHECK(is_after_restore(scene.at(node).replicator->newest_epoch()));
}

// Only shards that had something in that sync were led by others then. All else that was asked of
// the node waited until it ended, half a minute later.
TEST_CASE("given a disk that hangs, then others lead all that its node has led") {
  Scene scene;
  Scene::Node& node = scene.at(1);
  REQUIRE(node.leads.size() == 2);
  node.has_hung_disk = true;
  scene.write(0, 1);
  scene.pass(static_cast<int>(DiskPatience{}.late) + 40);
  CHECK(node.leads.empty());
  for (ShardNumber shard = 0; shard < shard_count; ++shard) {
    CAPTURE(shard);
    REQUIRE(scene.leader_of(shard) > 1);
    scene.write(shard, 1);
  }
  scene.repair_disk(node);
  scene.pass(100);
  for (ShardNumber shard = 0; shard < shard_count; ++shard) {
    CAPTURE(shard);
    CHECK(node.journal->shard_end(shard) == scene.at(2).journal->shard_end(shard));
  }
  CHECK(node.leads.empty());  // nobody knows yet that its disk is well
  scene.pass(static_cast<int>(DiskPatience{}.fit_after));
  CHECK(node.leads.size() == 2);  // they are at home here
}

TEST_CASE("given a link that is down, then the node between leads all, and the others have all") {
  constexpr ShardNumber shards = 48;
  Scene scene{1 << 20, false, shards};
  scene.loses = [](NodeNumber from, NodeNumber to, std::string_view) { return from + to == 4; };
  scene.at(1).replicator->lose(3);
  scene.at(3).replicator->lose(1);
  scene.pass(7 * static_cast<int>(ReplicaOptions{}.home_interval));
  for (ShardNumber shard = 0; shard < shards; ++shard) {
    CAPTURE(shard);
    REQUIRE(scene.leader_of(shard) == 2);
    scene.write(shard, 1);
  }
  scene.pass(5);
  for (ShardNumber shard = 0; shard < shards; ++shard)
    for (const Scene::Node* node : {&scene.at(1), &scene.at(3)})
      CHECK(node->journal->shard_end(shard) == 1);

  scene.loses = nullptr;
  scene.pass(40 * static_cast<int>(ReplicaOptions{}.home_interval));
  CHECK(scene.at(3).leads.size() == shards / 3);
}

TEST_CASE("given that no node is fit, then leads stay where they are") {
  Scene scene;
  scene.at(1).has_hung_disk = true;
  scene.write(0, 1);
  scene.pass(static_cast<int>(DiskPatience{}.late) + 40);
  scene.repair_disk(scene.at(1));
  scene.loses = [](NodeNumber from, NodeNumber to, std::string_view) { return from + to == 5; };
  scene.at(2).replicator->lose(3);
  scene.at(3).replicator->lose(2);
  scene.pass(10 * static_cast<int>(ReplicaOptions{}.home_interval));
  CHECK(scene.at(1).leads.empty());
}

// That one waited for its copy, and the leader for that one, to be spared.
TEST_CASE(
    "given a leader that can't read, and a stand-in that needs a copy, then the third leads") {
  Scene scene{/*log_bytes_max=*/1'000};
  scene.at(3).is_away = true;
  scene.write(3, 300);
  scene.at(3).is_away = false;
  scene.hold_copies_of(3);
  scene.pass(100);
  REQUIRE(scene.leader_of(3) == 1);
  auto& store = scene.at(1).store;
  store.fails_to_get = true;
  REQUIRE_FALSE(store.get(Family::journal, "any", Reach::disk).has_value());
  store.fails_to_get = false;
  scene.pass(100);
  CHECK(scene.leader_of(3) == 2);
}

// Two seconds were just not too long, so a node whose disk always took them kept its third of the
// shop, where each write took four.
TEST_CASE("given syncs of two seconds, then others lead, and of one and a half, then they don't") {
  constexpr int ticks_per_second = 20;
  Scene scene;
  Scene::Node& node = scene.at(1);
  const auto leads_after = [&](int ticks) {
    node.has_hung_disk = true;
    scene.write(0, 1);
    scene.pass(ticks);
    scene.repair_disk(node);
    scene.pass(1);
    return node.leads.size();
  };
  CHECK(leads_after(ticks_per_second * 3 / 2) == 2);
  CHECK(leads_after(ticks_per_second * 2) == 0);
}

TEST_CASE("leads that are handed over are no elections, and those of a node that is lost are") {
  Scene scene;
  const auto elections = [&] {
    return scene.at(2).replicator->elections() + scene.at(3).replicator->elections();
  };
  const std::uint64_t at_start = elections();
  SUBCASE("handed over") {
    scene.at(1).replicator->leave();
    scene.pass(100);
    CHECK(elections() == at_start);
  }
  SUBCASE("lost") {
    scene.at(1).is_away = true;
    scene.pass(100);
    CHECK(elections() == at_start + 2);
    // Nobody has told them that it is away.
    CHECK(scene.at(2).replicator->led_for_others() + scene.at(3).replicator->led_for_others() == 2);
  }
  CHECK(scene.at(2).leads.size() + scene.at(3).leads.size() == shard_count);
}

TEST_CASE("given a leader whose sessions end, then others lead without waiting for a time-out") {
  Scene scene;
  NodeNumber heir = 2;  // of shard 0; that of shard 3 is node 3
  SUBCASE("all have the same") {}
  SUBCASE("the heir lacks an entry") {
    scene.at(2).is_away = true;
    scene.write(0, 1);
    scene.at(2).is_away = false;
    heir = 3;
  }
  scene.at(1).is_away = true;
  scene.end_session(2, 1);
  CHECK(scene.leader_of(0) == 0);  // node 3 still believes in node 1
  scene.end_session(3, 1);
  CHECK(scene.leader_of(3) == 3);
  scene.pass(1);
  CHECK(scene.leader_of(0) == heir);
}

TEST_CASE("given sessions with a leader that end by turns, then it stays the leader") {
  Scene scene;
  const auto leads = scene.at(1).leads;
  for (const NodeNumber node : std::array<NodeNumber, 4>{2, 3, 2, 3}) {
    scene.end_session(node, 1);
    scene.pass(2);  // a heartbeat
  }
  CHECK(scene.at(1).leads == leads);
}

TEST_CASE("given all were killed and the leader had lost an entry, then nobody waits a time-out") {
  Scene scene;
  scene.at(1).has_hung_disk = true;
  scene.write(0, 1);
  scene.pass(2);
  scene.restart_all();
  scene.pass(2);
  CHECK(scene.leader_of(0) > 1);
  CHECK(scene.leader_of(3) == 1);
}

// Lists and histories stood still for a third of a second with each lead that moved.
TEST_CASE("given a list that finds a shard without a leader, then it goes on when there is one") {
  Scene scene;
  scene.at(1).is_away = true;
  scene.at(2).replicator->read_all(1);
  scene.turn(2);
  REQUIRE(scene.at(2).fresh_reads == 0);
  scene.end_session(2, 1);
  scene.end_session(3, 1);
  scene.pass(2);
  CHECK(scene.at(2).fresh_reads == 1);
}

TEST_CASE("given syncs of a half to one and a half seconds on all nodes, then no lead moves") {
  Scene scene;
  const auto leads = [&] {
    return std::array{scene.at(1).leads, scene.at(2).leads, scene.at(3).leads};
  };
  const auto before = leads();
  for (int ticks = 10; ticks <= 30; ++ticks) {
    for (NodeNumber node = 1; node <= 3; ++node) scene.at(node).has_hung_disk = true;
    scene.write(static_cast<ShardNumber>(ticks % 3), 1);
    scene.pass(ticks);
    for (NodeNumber node = 1; node <= 3; ++node) scene.repair_disk(scene.at(node));
    scene.pass(1);
  }
  scene.pass(5);
  CHECK(leads() == before);
  CHECK(scene.at(3).journal->shard_end(0) == 7);
}

// Each election was overtaken by the next, and nothing was sold until the disk was quick again.
TEST_CASE("given a voter whose syncs outlast an election, then leaders are found all the same") {
  for (const int sync_ticks : {8, 16, 30}) {
    for (const bool are_both_slow : {false, true}) {
      CAPTURE(sync_ticks);
      CAPTURE(are_both_slow);
      Scene scene;
      scene.at(2).sync_ticks = are_both_slow ? sync_ticks : 0;
      scene.at(3).sync_ticks = sync_ticks;
      scene.at(1).is_away = true;
      scene.pass(20 + 8 * sync_ticks);
      for (ShardNumber shard = 0; shard < shard_count; ++shard) CHECK(scene.leader_of(shard) != 0);
    }
  }
}

// An order with a key takes several syncs: at 1.6 s each all failed, and at 2 s none did.
TEST_CASE("given one disk that is slow again and again, then those lead whose disks are not") {
  Scene scene;
  Scene::Node& node = scene.at(1);
  node.sync_ticks = 20;
  const auto leads_behind_a_write = [&] {
    scene.write(0, 1);
    scene.pass(node.sync_ticks + 1);
    return node.leads.size();
  };
  CHECK(leads_behind_a_write() == 2);
  CHECK(leads_behind_a_write() == 2);
  (void)leads_behind_a_write();
  scene.pass(100);
  CHECK(node.leads.empty());
  CHECK_FALSE(node.replicator->is_disk_in_the_way());  // it keeps up with what is written
}

// Nothing that was not in its memory could be bought, through any node, for as long as it ran.
TEST_CASE("given a read that does not end, then others lead, and its node ends") {
  Scene scene;
  Scene::Node& node = scene.at(1);
  for (std::uint64_t read = 1; read <= 10; ++read) {  // some always waits, but none for long
    node.store.reads = {read, read - 1};
    scene.pass(10);
  }
  CHECK(node.leads.size() == 2);
  CHECK_FALSE(node.replicator->is_disk_in_the_way());
  scene.pass(static_cast<int>(DiskPatience{}.late) + 20);
  CHECK(node.leads.empty());
  CHECK(node.replicator->is_disk_in_the_way());
  CHECK(node.objection.empty());
  SUBCASE("ever") {
    scene.pass(static_cast<int>(DiskPatience{}.hangs));
    CHECK(node.objection.starts_with("the disk hangs: a read has not completed"));
  }
  SUBCASE("unless it does") {
    node.store.reads.ended = node.store.reads.begun;
    scene.pass(100);
    CHECK_FALSE(node.replicator->is_disk_in_the_way());
  }
}

TEST_CASE("given reads that take five seconds each, and end by turns, then others lead") {
  Scene scene;
  for (std::uint64_t read = 1; read <= 8; ++read) {
    scene.at(1).store.reads = {read + 4, read};
    scene.pass(25);
  }
  CHECK(scene.at(1).leads.empty());
}

// Each move takes from memory what could still be sold.
TEST_CASE("given reads that hang on all nodes, then leads do not go round") {
  Scene scene;
  const auto leads = [&] {
    return std::array{scene.at(1).leads, scene.at(2).leads, scene.at(3).leads};
  };
  for (NodeNumber node = 1; node <= 3; ++node) scene.at(node).store.reads = {1, 0};
  scene.pass(2 * static_cast<int>(DiskPatience{}.late));
  const auto before = leads();
  scene.pass(100);
  CHECK(leads() == before);
  CHECK_FALSE(scene.at(1).replicator->is_disk_in_the_way());
}

// A copy from the last ten seconds before all were stopped was believed.
TEST_CASE("a node that stops keeps all that it has seen of the others") {
  Scene scene;
  scene.write(0, 3);
  scene.pass(25);
  Scene::Node& node = scene.at(1);
  node.replicator->close();
  REQUIRE(node.past.seen.size() == 2);
  for (const Sighting& kept : node.past.seen) CHECK(kept.place == node.replicator->seen(kept.node));
}

}  // namespace scenes_test
