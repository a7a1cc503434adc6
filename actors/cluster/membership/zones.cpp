#include "actors/cluster/membership/zones.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace usher {
namespace {

using Zones = std::map<std::string, std::vector<NodeNumber>>;

// Who has the lowest keeps a vote, or gets the next. A learner can't be drained, so that word would
// be lost with the vote.
int turn_of(const Placement& place) {
  if (place.role == Role::learner) return 3;
  if (place.is_joining) return 2;
  return place.role == Role::drained ? 0 : 1;
}

std::vector<NodeNumber> candidates(const Standing& cluster,
                                   const std::vector<bool>& are_connected) {
  std::vector<NodeNumber> nodes;
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    const bool may_vote = stays(cluster, node) || place_at(cluster, node).role == Role::learner;
    if (counts(cluster, node) || (may_vote && are_connected[node - 1u])) nodes.push_back(node);
  }
  std::stable_sort(nodes.begin(), nodes.end(), [&](NodeNumber one, NodeNumber other) {
    return turn_of(place_at(cluster, one)) < turn_of(place_at(cluster, other));
  });
  return nodes;
}

// The largest zone loses one until none has half. With one in each of three that is so.
void trim(Zones& zones) {
  for (;;) {
    std::size_t votes = 0;
    std::vector<NodeNumber>* largest = &zones.begin()->second;
    for (auto& [name, nodes] : zones) {
      votes += nodes.size();
      if (nodes.size() > largest->size()) largest = &nodes;
    }
    if (2 * largest->size() < votes) return;
    largest->pop_back();
  }
}

}  // namespace

bool has_zones(const Standing& cluster) {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (counts(cluster, node) && place_at(cluster, node).zone.empty()) return false;
  return cluster.phase == Phase::founded;
}

std::vector<NodeNumber> wanted_voters(const Standing& cluster,
                                      const std::vector<bool>& are_connected) {
  std::vector<NodeNumber> voters = candidates(cluster, are_connected);
  Zones zones;
  for (const NodeNumber node : voters) zones[place_at(cluster, node).zone].push_back(node);
  zones.erase("");  // who has just come has not said it yet
  if (has_zones(cluster) && zones.size() >= zones_min) {
    trim(zones);
    voters.clear();
    for (const auto& [name, nodes] : zones) voters.insert(voters.end(), nodes.begin(), nodes.end());
  }
  std::sort(voters.begin(), voters.end());
  return voters;
}

std::vector<std::string> vital_zones(const Standing& cluster) {
  if (!has_zones(cluster)) return {};
  const bool is_placed = cluster.layout.is_placed();
  std::map<std::string, ReplicaSet> zones;
  ReplicaSet voters;
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (!(is_placed ? stays(cluster, node) : counts(cluster, node))) continue;
    zones[place_at(cluster, node).zone].set(node);
    voters.set(node);
  }
  std::set<std::string> vital;
  for (const ReplicaSet target : is_placed ? cluster.layout.targets : ReplicaMap(1, voters))
    for (const auto& [zone, nodes] : zones)
      if (2 * (target & nodes).count() >= (target & voters).count()) vital.insert(zone);
  return {vital.begin(), vital.end()};
}

std::size_t vital_nodes(const Standing& cluster, std::vector<bool> are_there) {
  if (!is_majority(cluster, are_there)) return 0;
  std::size_t vital = 0;
  for (std::size_t i = 0; i < are_there.size(); ++i) {
    if (!are_there[i]) continue;
    are_there[i] = false;
    if (!is_majority(cluster, are_there)) ++vital;
    are_there[i] = true;
  }
  return vital;
}

}  // namespace usher
