// Properties of shard placement.
#include "actors/cluster/membership/planner.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <string>

namespace planner_test {

using namespace usher;

namespace {

// One node for each letter, which names its zone. A capital letter is a drained node.
PlanRequest request_for(const std::string& zones, std::size_t replicas = 3) {
  PlanRequest request{64, replicas, {}};
  for (const char zone : zones)
    request.nodes.push_back({static_cast<NodeNumber>(request.nodes.size() + 1),
                             std::string(1, static_cast<char>(zone | ' ')), zone < 'a'});
  return request;
}

ReplicaMap plan(const std::string& zones, const ReplicaMap& from = {}) {
  return plan_placement(request_for(zones), from, from);
}

std::size_t load_of(const ReplicaMap& map, std::size_t node) {
  return static_cast<std::size_t>(
      std::count_if(map.begin(), map.end(), [&](ReplicaSet set) { return set.test(node); }));
}

std::size_t copies(const ReplicaMap& from, const ReplicaMap& to) {
  std::size_t count = 0;
  for (std::size_t shard = 0; shard < to.size(); ++shard)
    count += (to[shard] & ~from[shard]).count();
  return count;
}

std::size_t copysets(const ReplicaMap& map) {
  std::set<unsigned long> sets;
  for (const ReplicaSet set : map) sets.insert(set.to_ulong());
  return sets.size();
}

bool respects_limits(const PlanRequest& request, ReplicaSet set) {
  const std::size_t replicas = std::min(request.replicas, request.nodes.size());
  const std::size_t limit = replicas_per_zone(request.nodes, replicas);
  std::map<std::string, std::size_t> by_zone;
  for (const PlannedNode& node : request.nodes)
    if (set.test(node.node) && ++by_zone[node.zone] > limit) return false;
  return set.count() == replicas && (set >> (request.nodes.size() + 1)).none();
}

}  // namespace

TEST_CASE("growing node by node keeps shares equal and copysets few, and copies under a third") {
  ReplicaMap map = plan("aaa");
  for (std::size_t nodes = 4; nodes <= 9; ++nodes) {
    CAPTURE(nodes);
    const ReplicaMap next = plan(std::string(nodes, 'a'), map);
    CHECK(copies(map, next) < 64);
    CHECK(copysets(next) == (nodes % 3 == 0 ? nodes / 3 : nodes));
    for (std::size_t node = 1; node <= nodes; ++node) CHECK(load_of(next, node) - 192 / nodes <= 1);
    map = next;
  }
}

TEST_CASE("the fullest of nine nodes holds at most 0.4 of the shards, however it got there") {
  for (const std::string zones : {"aaaaaaaaa", "abcabcabc", "abcaabbcc", "abcdefghi", "ababababa"})
    for (const std::size_t step : {1u, 3u, 6u}) {
      ReplicaMap map;
      for (std::size_t nodes = 3; nodes <= 9; nodes += step)
        map = plan(zones.substr(0, nodes), map);
      for (std::size_t node = 1; node <= 9; ++node) CHECK(10 * load_of(map, node) <= 4 * 64);
    }
}

TEST_CASE("growing from three nodes copies only to the new ones") {
  CHECK(copies(plan("abc"), plan("abcabc", plan("abc"))) == 96);
  CHECK(copies(plan("aaa"), plan("aaaa", plan("aaa"))) == 48);
}

TEST_CASE("a zone gets a minority of the replicas if the nodes allow it") {
  CHECK(replicas_per_zone(request_for("aaaabc").nodes, 3) == 1);
  CHECK(replicas_per_zone(request_for("aaaaab").nodes, 3) == 2);
  CHECK(replicas_per_zone(request_for("aaabbc").nodes, 5) == 2);
  CHECK(replicas_per_zone(request_for("aaaabc").nodes, 5) == 3);
}

TEST_CASE("a drained node keeps only what the replica count or its zone needs") {
  CHECK(load_of(plan("Aaaa"), 1) == 0);
  CHECK(load_of(plan("Aaa"), 1) == 64);
  CHECK(load_of(plan("Abca"), 1) == 0);
  CHECK(load_of(plan("Abcb"), 1) == 64);
}

TEST_CASE("any plan has the right replicas, respects zones and pins, and is stable") {
  std::mt19937 random{1};
  for (int round = 0; round < 200; ++round) {
    std::string zones;
    const auto zone_count = 1 + random() % 5;
    for (auto nodes = 1 + random() % 9; nodes > 0; --nodes)
      zones += static_cast<char>((random() % 5 == 0 ? 'A' : 'a') + random() % zone_count);
    CAPTURE(zones);
    PlanRequest request = request_for(zones, 3 + random() % 3);
    request.shard_count = static_cast<ShardNumber>(1 + random() % 70);
    ReplicaMap held(request.shard_count);
    for (ReplicaSet& set : held) set = random();
    const auto is_valid = [&](ReplicaSet set) { return respects_limits(request, set); };

    const ReplicaMap map = plan_placement(request, held, {});
    CHECK(std::all_of(map.begin(), map.end(), is_valid));
    CHECK(plan_placement(request, map, map) == map);

    request.pins[0] = 1;
    const ReplicaMap pinned = plan_placement(request, map, map);
    CHECK(is_valid(pinned[0]));
    CHECK(copies(map, pinned) <= 1);
    CHECK((pinned[0].test(1) || request.nodes[0].is_drained));
  }
}

}  // namespace planner_test
