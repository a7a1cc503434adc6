// Changes of membership and placement, from the operator's command to the committed revision.
#include "actors/cluster/membership/revisions.hpp"

#include <doctest/doctest.h>

#include <string>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/proposal.hpp"
#include "actors/cluster/membership/zones.hpp"

namespace revisions_test {

using namespace usher;
using What = NodeChange::What;

namespace {

constexpr ShardNumber shard_count = 12;
constexpr std::uint64_t mebibyte = 1 << 20;

// Every shard has one record of 1 MiB.
struct Running {
  // One node for each letter, which names its zone; "-" is none.
  explicit Running(const std::string& zones, std::uint8_t replicas = 3) {
    cluster.version = link_version;
    cluster.layout.replicas = replicas;
    for (const char zone : zones) {
      cluster.stores.push_back(11 + cluster.stores.size());
      facts.connected.set(cluster.stores.size());
      facts.reports[cluster.stores.size()] = {std::string(zone == '-' ? 0 : 1, zone), 0,
                                              100 * mebibyte};
    }
    settle();
  }

  void finish_moves() {
    for (ShardNumber shard = 0; shard < shard_count; ++shard) {
      const ReplicaSet voters = target_voters(cluster, shard);
      facts.shards[shard] = {1, voters, {}, voters, cluster.layout.revision, true, true};
    }
    for (const NodeNumber node : nodes_in(facts.connected)) {
      NodeReport& report = *facts.reports[node];
      report.records.clear();
      for (const ShardStatus& shard : facts.shards) report.records.push_back(shard.voters[node]);
      report.used_bytes = assigned(node) * mebibyte;
    }
  }
  void settle() {
    for (finish_moves(); const auto next = reconcile(cluster, facts); finish_moves())
      cluster = *next;
  }

  [[nodiscard]] NodesSeen seen_by(NodeNumber node) const {
    return {node,
            facts.are_connected(),
            std::vector<std::string>(nodes_max),
            std::vector<StoreId>(nodes_max),
            {{"new:4100", 99}},
            {},
            {{99, newcomer}}};
  }
  // The refusal; empty if there is none.
  std::string change(const NodeChange& what) {
    const auto changed = revise(cluster, what, seen_by(1), facts);
    if (changed) cluster = changed->standing;
    return changed ? "" : changed.error();
  }
  std::string add() { return change({What::add, 0, "new:4100"}); }
  std::string replicate(std::uint8_t count) {
    return change({.what = What::replicate, .replicas = count});
  }
  [[nodiscard]] std::size_t assigned(NodeNumber node) const {
    std::size_t count = 0;
    for (ShardNumber shard = 0; shard < shard_count; ++shard)
      count += target_of(cluster, shard).test(node) ? 1u : 0u;
    return count;
  }

  Standing cluster{11, Phase::founded, {}, {}};
  ClusterFacts facts{std::vector<ShardStatus>(shard_count)};
  NodeReport newcomer{"", 0, 100 * mebibyte};
};

}  // namespace

TEST_CASE("the revision that adds a surplus node also places the shards") {
  Running three{"---"}, upgraded{"---", replicas_all};
  CHECK_FALSE(three.cluster.layout.is_placed());
  CHECK(three.add() == "");
  CHECK(three.assigned(4) == 9);
  CHECK(decode_standing(encode(StandingTold{three.cluster}))->standing == three.cluster);
  CHECK(upgraded.add() == "");
  CHECK_FALSE(upgraded.cluster.layout.is_placed());
}

TEST_CASE("a zone's learner becomes a voter at three replicas, and a learner again at all") {
  Running four{"abca", replicas_all};
  CHECK(place_at(four.cluster, 4).role == Role::learner);
  CHECK(four.replicate(3) == "");
  four.settle();
  CHECK(counts(four.cluster, 4));
  CHECK(four.assigned(4) == 6);
  CHECK(vital_zones(four.cluster).empty());
  CHECK(four.replicate(replicas_all) == "");
  four.settle();
  CHECK(four.assigned(4) == shard_count);
  CHECK(vital_zones(four.cluster).empty());
}

TEST_CASE("changes that would break the zone rule are refused") {
  CHECK(Running{"aaaabc"}.replicate(5).contains("loss of one zone"));
  CHECK(Running{"aaabbc"}.replicate(5) == "");
  CHECK(Running{"abc"}.add().contains("cluster.zone"));
}

TEST_CASE("a forgotten zone is kept, and a changed one waits for disk space") {
  Running six{"abcabc"};
  six.facts.reports[4]->zone = "";
  CHECK_FALSE(reconcile(six.cluster, six.facts));
  six.facts.reports[4]->zone = "b";
  six.facts.reports[1]->free_bytes = 0;
  CHECK_FALSE(reconcile(six.cluster, six.facts));
  six.facts.reports[1]->free_bytes = 100 * mebibyte;
  six.settle();
  CHECK(six.assigned(1) == shard_count);
}

TEST_CASE("a node must have room for its new replicas, a quarter more, and its reserve") {
  Running three{"---"};
  three.newcomer.reserve_bytes = mebibyte;
  three.newcomer.free_bytes = 9 * mebibyte * 5 / 4 + mebibyte - 1;
  CHECK(three.add().contains("node 4 has too little disk space"));
  ++three.newcomer.free_bytes;
  CHECK(three.add() == "");

  Running four{"----"};
  four.facts.reports[2]->free_bytes = mebibyte;
  for (const What what : {What::drain, What::remove, What::replicate})
    CHECK(four.change({what, 4}).contains("node 2 has too little disk space"));
  CHECK(four.change({What::drain, 2}) == "");
}

TEST_CASE("while a node is down, repairs go ahead and optional moves are refused") {
  Running four{"----"};
  four.facts.connected.reset(3);
  CHECK(four.change({What::drain, 2}).contains("node 3 is not connected"));
  CHECK(four.replicate(5).contains("endanger the quorum"));
  CHECK(four.change({What::remove, 3}) == "");
}

TEST_CASE("a dead node cannot be removed while a shard needs it for its quorum") {
  Running six{"------"};
  const auto holders = nodes_in(target_of(six.cluster, 11));
  six.facts.connected.reset(holders[1]).reset(holders[2]);
  CHECK(six.change({What::remove, holders[2]}).contains("has no quorum"));
}

TEST_CASE("drained nodes that hold nothing are not needed for a quorum") {
  Running six{"------"};
  for (NodeNumber node = 4; node <= 6; ++node) CHECK(six.change({What::drain, node}) == "");
  six.facts.connected.reset(4).reset(5).reset(6);
  CHECK(is_majority(six.cluster, six.facts.are_connected()));
}

TEST_CASE("a leaving node is gone only when all shards confirm it and its disk is free") {
  Running four{"----"};
  REQUIRE(four.change({What::remove, 4}) == "");
  four.finish_moves();
  CHECK(place_at(*reconcile(four.cluster, four.facts), 4).role == Role::gone);
  SUBCASE("it still votes") { four.facts.shards[5].voters.set(4); }
  SUBCASE("a voter has not stored the removal") { four.facts.shards[5].is_confirmed = false; }
  SUBCASE("a leader follows an older map") { --four.facts.shards[5].map_version; }
  SUBCASE("it is deleting") { four.facts.stored[4] = 1; }
  CHECK_FALSE(reconcile(four.cluster, four.facts));
}

TEST_CASE("of two concurrent removals, the loser is decided again on the winner's result") {
  const Running two{"--"};
  Proposal first{{What::remove, 2}, 101, 0}, second{{What::remove, 1}, 102, 0};
  const auto winner = first.next(two.cluster, two.seen_by(1), two.facts, 0).send;
  REQUIRE(winner);
  REQUIRE(second.next(two.cluster, two.seen_by(2), two.facts, 0).send);
  CHECK(first.next(*winner, two.seen_by(1), two.facts, 1).outcome->value() == 2);
  CHECK(second.next(*winner, two.seen_by(2), two.facts, 1)
            .outcome->error()
            .detail.contains("no node would be left"));
}

TEST_CASE("an unanswered proposal is repeated, and ends with an unknown outcome") {
  const Running three{"---"};
  Proposal proposal{{What::drain, 2}, 101, 0};
  const auto at = [&](std::int64_t ms) {
    return proposal.next(three.cluster, three.seen_by(1), three.facts, ms);
  };
  CHECK(at(0).send);
  CHECK_FALSE(at(proposal_resend_ms - 1).send);
  CHECK(at(proposal_resend_ms).send);
  CHECK(std::get<Failure>(at(proposal_ms_max).outcome->error().why) == Failure::unknown);
}

TEST_CASE("a revision replaces what ballots left behind, but not a newer address") {
  const Running three{"---"};
  Standing late = with_new_address(three.cluster, 3, "moved:4100");
  late.layout = {};
  late = with_word(late, Placement{.node = 2, .role = Role::leaving, .store = 12, .address = {}});
  Founding current{1, 3, three.cluster};
  current.hear(2, late);
  CHECK_FALSE(current.next());
  const Standing adopted = with_committed(late, three.cluster);
  CHECK(counts(adopted, 2));
  CHECK(place_at(adopted, 3).address == "moved:4100");
}

}  // namespace revisions_test
