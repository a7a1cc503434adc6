// members: which change of a shard's members comes next.
#include "actors/runtime/placement/members.hpp"

#include <doctest/doctest.h>

#include <memory>
#include <string>

#include "tests/persistence/stores.hpp"
#include "tests/support/damaged_tables.hpp"
#include "tests/support/may_vote.hpp"
#include "tests/support/memory_store.hpp"

namespace members_test {

using namespace usher;

namespace {

using consensus::EntryKind;

constexpr ReplicaId leader = 1;
const ReplicaId fourth = replica_of(4, 77 << node_bits);

// Three voters that have everything, as their leader sees them.
struct Shard {
  Shard() {
    for (ReplicaId replica = 1; replica <= 3; ++replica)
      progress.peers.push_back({replica, 1'000, false, 1, true});
  }
  // Does what comes next, and says what it was.
  std::string go_on() {
    const NextChange next = next_change(progress, wanted, leader);
    if (!next.change) return next.is_done ? "done" : "waits";
    const auto& [kind, replica, after, map_version] = *next.change;
    auto& peers = progress.peers;
    std::erase_if(peers, [gone = replica](const auto& peer) { return peer.replica == gone; });
    if (kind != EntryKind::remove_member)
      peers.push_back({replica, 1'000, kind == EntryKind::add_learner, 1, true});
    CHECK(after.voters.size() + after.learners.size() == peers.size());
    const std::string node = std::to_string(node_of(replica));
    return (kind == EntryKind::add_voter     ? "promote "
            : kind == EntryKind::add_learner ? "add "
                                             : "remove ") +
           node;
  }
  consensus::Progress::Peer& peer(ReplicaId replica) {
    for (auto& each : progress.peers)
      if (each.replica == replica) return each;
    FAIL("there is no such member");
    return progress.peers[0];
  }

  consensus::Progress progress;
  Replicas wanted = first_replicas(3);
};

}  // namespace

TEST_CASE("given the members are right, then nothing changes") { CHECK(Shard{}.go_on() == "done"); }

TEST_CASE("given a further node, then it gets the log, and a vote when it has caught up") {
  Shard shard;
  shard.wanted[3] = {fourth};
  CHECK(shard.go_on() == "add 4");
  shard.peer(fourth).match = 10;
  CHECK(shard.go_on() == "waits");
  shard.peer(fourth).match = 990;
  CHECK(shard.go_on() == "promote 4");
  CHECK(shard.go_on() == "done");
}

TEST_CASE("given a further node that had caught up and is dead, then it gets no vote") {
  Shard shard;
  shard.wanted[3] = {fourth};
  CHECK(shard.go_on() == "add 4");
  shard.peer(fourth).is_active = false;
  CHECK(shard.go_on() == "waits");
  shard.peer(fourth).is_active = true;
  CHECK(shard.go_on() == "promote 4");
}

// In a shard in which nothing was written it stayed without a vote. (Seed 14 of the operators.)
TEST_CASE(
    "given a further node that has everything, then it gets its vote, though raft doubts it") {
  Shard shard;
  shard.wanted[3] = {fourth};
  CHECK(shard.go_on() == "add 4");
  shard.peer(fourth).state = 0;
  shard.peer(fourth).match = 990;
  CHECK(shard.go_on() == "waits");
  shard.peer(fourth).match = 1'000;
  CHECK(shard.go_on() == "promote 4");
}

TEST_CASE("a fourth vote is one more to wait for, a third or a fifth is not") {
  for (const std::size_t voters : {1, 2, 3, 4}) {
    MemberChange change{EntryKind::add_voter, fourth, {}};
    change.after.voters.resize(voters + 1);
    CHECK(is_one_more_to_wait_for(change) == (voters % 2 == 1));
  }
  CHECK_FALSE(is_one_more_to_wait_for({EntryKind::add_learner, fourth, {}}));
}

TEST_CASE("given one comes while another leaves, then the vote of who leaves goes last") {
  Shard shard;
  shard.wanted[3] = {fourth};
  shard.wanted[1].role = Role::leaving;
  CHECK(shard.go_on() == "add 4");
  shard.peer(fourth).match = 10;
  CHECK(shard.go_on() == "waits");
  shard.peer(fourth).match = 1'000;
  CHECK(shard.go_on() == "promote 4");
  CHECK(shard.go_on() == "remove 2");
  CHECK(shard.go_on() == "add 2");  // it hears what happens until it ends
  CHECK(shard.go_on() == "done");
  shard.wanted[1].role = Role::gone;
  CHECK(shard.go_on() == "remove 2");
  CHECK(shard.go_on() == "done");
}

TEST_CASE("the third live voter stays while the node that replaces it is unreachable") {
  Shard shard;
  shard.wanted[3] = {fourth};
  shard.wanted[1].role = Role::leaving;
  CHECK(shard.go_on() == "add 4");
  shard.peer(fourth).is_active = false;
  CHECK(shard.go_on() == "waits");
}

TEST_CASE("given a voter is dead and another one leaves, then nobody goes who is needed") {
  Shard shard;
  shard.wanted[1].role = Role::leaving;
  shard.peer(3).is_active = false;
  CHECK(shard.go_on() == "waits");
  shard.wanted[2].role = Role::leaving;  // the dead one as well
  CHECK(shard.go_on() == "remove 3");
}

TEST_CASE("given the leader itself is to leave, then it waits until another one leads") {
  Shard shard;
  shard.wanted[0].role = Role::leaving;
  CHECK(shard.go_on() == "waits");
}

TEST_CASE("given a lost disk, then its replica goes before the new one comes") {
  Shard shard;
  shard.peer(2).is_active = false;
  shard.wanted[1].id = replica_of(2, 99 << node_bits);
  CHECK(shard.go_on() == "remove 2");
  CHECK(shard.go_on() == "add 2");
  CHECK(shard.go_on() == "promote 2");
}

// Of those who founded the cluster no store says that they vote: only that they do no longer. One
// that was let go too early would be missed for ever.
TEST_CASE("given one of the first nodes leaves, then it votes until no shard needs it any more") {
  constexpr ShardNumber shards = 2;
  constexpr ClusterId cluster = 5;
  MemoryStore store{std::make_shared<MemoryDisk>()};
  const auto without_third = [&](ShardNumber shard) {
    WriteBatch batch;
    put_members(batch, shard, {.voters = {1, 2}, .learners = {}}, cluster);
    REQUIRE(store.write(batch).has_value());
  };
  CHECK(testing::may_vote(store, shards, cluster, 3));
  without_third(0);
  CHECK(testing::may_vote(store, shards, cluster, 3));
  without_third(1);
  CHECK_FALSE(testing::may_vote(store, shards, cluster, 3));
  CHECK(testing::may_vote(store, shards, cluster, 2));
}

TEST_CASE("given members that can't be read, then who leaves may still vote") {
  constexpr ClusterId cluster = 5;
  DiskPlace place;
  WriteBatch batch;
  put_members(batch, 0, {.voters = {1, 2}, .learners = {}}, cluster);
  REQUIRE(place.store().write(batch).has_value());
  REQUIRE_FALSE(testing::may_vote(place.store(), 1, cluster, 3));
  place.close();
  REQUIRE(testing::flip_tables_of(place.dir, "meta") > 0);
  place.open();
  CHECK(read_members(place.store(), 0, cluster) == std::unexpected(StorageError::corrupt));
  CHECK(testing::may_vote(place.store(), 1, cluster, 3));
}

}  // namespace members_test
