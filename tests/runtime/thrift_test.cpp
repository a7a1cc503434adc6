// Whom a busy leader spares.
#include "actors/runtime/replication/thrift.hpp"

#include <doctest/doctest.h>

#include <vector>

namespace usher::thrift_test {
namespace {

using Nodes = std::vector<NodeNumber>;
constexpr ThriftOptions usual;

struct Leader {
  Thrift thrift{2};

  // A tick's turns, which these nodes store in time.
  void pass(const Nodes& quick, std::size_t turns = usual.turns_min) {
    for (; turns > 0; --turns) {
      thrift.begin_turn();
      for (const NodeNumber node : quick) thrift.note_in_time(node);
    }
    thrift.tick();
  }
  [[nodiscard]] Nodes spared(const std::vector<ReplicaId>& voters = {1, 2, 3}) const {
    Nodes nodes;
    for (const ReplicaId voter : voters)
      if (thrift.spares(node_of(voter), voters)) nodes.push_back(node_of(voter));
    return nodes;
  }
};

TEST_CASE("given few turns, then nobody is spared") {
  Leader leader;
  leader.pass({1}, usual.turns_min - 1);
  CHECK(leader.spared().empty());
}

TEST_CASE("given many turns, then the slower one is spared, and stays it while both are in time") {
  Leader leader;
  leader.pass({3});
  CHECK(leader.spared() == Nodes{1});
  leader.pass({1});
  CHECK(leader.spared() == Nodes{3});
  leader.pass({1, 3});
  CHECK(leader.spared() == Nodes{3});
}

TEST_CASE("given any number of voters, then just a majority hears at once") {
  Leader leader;
  leader.pass({1});
  for (std::vector<ReplicaId> voters{1, 2}; voters.size() <= nodes_max;
       voters.push_back(voters.size() + 1))
    CHECK(voters.size() - leader.spared(voters).size() == voters.size() / 2 + 1);
}

TEST_CASE("given a quick node that has no vote in a shard, then it stands in for nobody there") {
  Leader leader;
  leader.pass({4, 4, 1});
  CHECK(leader.spared({1, 2, 3}) == Nodes{3});
  CHECK(leader.spared({1, 2, replica_of(4, 77 << node_bits)}) == Nodes{1});
}

TEST_CASE("given something unusual, then nobody is spared until a whole tick has passed") {
  Leader leader;
  leader.pass({1});
  leader.thrift.suspend();
  CHECK(leader.spared().empty());
  leader.pass({1});
  CHECK(leader.spared().empty());
  leader.pass({1});
  CHECK(leader.spared() == Nodes{3});
}

TEST_CASE("given a node that is spared, then now and then it may show that it is quick") {
  Leader leader;
  int trials = 0;
  for (std::uint64_t tick = 0; tick < 3 * usual.trial_interval; ++tick) {
    leader.pass({1});
    trials += leader.spared().empty() ? 1 : 0;
  }
  CHECK(trials == 3);
}

}  // namespace
}  // namespace usher::thrift_test
