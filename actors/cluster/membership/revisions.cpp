#include "actors/cluster/membership/revisions.hpp"

#include <algorithm>
#include <format>
#include <set>
#include <utility>

#include "actors/cluster/membership/move_checks.hpp"
#include "actors/cluster/membership/planner.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "actors/cluster/membership/zones.hpp"

namespace usher {
namespace {

// The nodes that have a zone, if the cluster can survive the loss of one. Otherwise none.
std::vector<PlannedNode> zoned_nodes(const Standing& cluster) {
  std::vector<PlannedNode> nodes;
  std::set<std::string> zones;
  for (const NodeNumber node : nodes_in(remaining_nodes(cluster))) {
    const std::string zone = place_at(cluster, node).zone;
    if (zone.empty()) continue;
    nodes.push_back({node, zone});
    zones.insert(zone);
  }
  if (!has_zones(cluster) || zones.size() < zones_min) nodes.clear();
  return nodes;
}

bool lacks_zone(const Standing& cluster, NodeNumber node) {
  return place_at(cluster, node).zone.empty() && !zoned_nodes(cluster).empty();
}

bool has_surplus_nodes(const Standing& cluster) {
  const std::size_t replicas = cluster.layout.replicas;
  return replicas != replicas_all && remaining_nodes(cluster).count() > replicas;
}

// nullopt: every node is to hold every shard.
std::optional<PlanRequest> plan_request(const Standing& cluster, ShardNumber shard_count) {
  if (!is_partially_replicated(cluster)) return std::nullopt;
  PlanRequest request{shard_count, cluster.layout.replicas, {}, cluster.leads.homes.moved};
  bool are_all_zoned = true;
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (!stays(cluster, node)) continue;
    const Placement place = place_at(cluster, node);
    request.nodes.push_back({node, place.zone, place.role == Role::drained});
    are_all_zoned = are_all_zoned && !place.zone.empty();
  }
  if (!are_all_zoned)
    for (PlannedNode& node : request.nodes) node.zone.clear();
  return request;
}

// The planner balances zones per shard, so no node needs to be a learner.
void promote_learners(Standing& cluster, ReplicaSet connected) {
  for (Placement& place : cluster.places) {
    if (place.role != Role::learner || !connected.test(place.node)) continue;
    if (lacks_zone(cluster, place.node)) continue;
    place.role = Role::member;
    place.is_joining = true;
  }
}

void update_targets(const Standing& before, Standing& after, const ClusterFacts& facts) {
  if (is_partially_replicated(after)) promote_learners(after, facts.connected);
  ReplicaMap& targets = after.layout.targets;
  const auto request = plan_request(after, facts.shard_count());
  if (!request) return std::fill(targets.begin(), targets.end(), remaining_nodes(after));
  if (!targets.empty() && request == plan_request(before, facts.shard_count())) return;
  ReplicaMap held;
  for (const ShardHealth& shard : shard_health(before, facts)) held.push_back(shard.voters);
  targets = plan_placement(*request, held, targets);
}

void raise_revision(const Standing& before, Standing& after) {
  const bool affects_shards = placement_map_of(before) != placement_map_of(after);
  ++after.layout.revision;
  if (affects_shards) after.layout.placed_at = after.layout.revision;
}

// A node reports after it has shared its records, and only at a supported cluster version. So a
// quorum of reports means that every change from before the log is known here (migration.hpp).
bool can_write_first_revision(const Standing& cluster, const ClusterFacts& facts) {
  return is_majority(cluster, facts.are_connected()) && facts.have_all_reported();
}

// One forgotten setting must not make the planner ignore all zones.
bool has_new_zone(const Standing& cluster, const ClusterFacts& facts, NodeNumber node) {
  const auto& report = facts.reports[node];
  if (!report || report->zone == place_at(cluster, node).zone) return false;
  if (!report->zone.empty() || !cluster.layout.is_placed()) return true;
  const auto nodes = nodes_in(remaining_nodes(cluster));
  return std::all_of(nodes.begin(), nodes.end(), [&](NodeNumber other) {
    return facts.reports[other] && facts.reports[other]->zone.empty();
  });
}

bool would_overfill(const Standing& before, Standing after, const ClusterFacts& facts) {
  update_targets(before, after, facts);
  return disk_risk(before, after, facts).has_value();
}

bool has_finished_joining(const Standing& cluster, const ClusterFacts& facts, NodeNumber node) {
  if (!place_at(cluster, node).is_joining) return false;
  for (ShardNumber shard = 0; shard < facts.shard_count(); ++shard) {
    const ShardStatus& status = facts.shards[shard];
    const bool votes = status.map_version >= cluster.layout.placed_at && status.voters.test(node);
    if (target_of(cluster, shard).test(node) && !votes) return false;
  }
  return true;
}

bool has_finished_leaving(const Standing& cluster, const ClusterFacts& facts, NodeNumber node) {
  const bool is_deleting =
      cluster.layout.is_placed() && facts.connected.test(node) && facts.stored[node] > 0;
  return cluster.layout.revision > 0 && !is_deleting && removal_awaits(cluster, facts, node).none();
}

}  // namespace

bool is_partially_replicated(const Standing& cluster) {
  if (!has_surplus_nodes(cluster)) return false;
  const auto nodes = zoned_nodes(cluster);
  const std::size_t replicas = cluster.layout.replicas;
  return nodes.empty() || 2 * replicas_per_zone(nodes, replicas) < replicas;
}

std::expected<Changed, std::string> revise(const Standing& cluster, const NodeChange& change,
                                           const NodesSeen& seen, ClusterFacts facts) {
  auto changed = change_nodes(cluster, change, seen);
  if (!changed) return changed;
  Standing& after = changed->standing;
  for (Placement& place : after.places) {
    if (place.store == place_at(cluster, place.node).store) continue;
    facts.connected.set(place.node);
    facts.reports[place.node].reset();
    const auto report = seen.join_reports.find(place.store);
    if (report == seen.join_reports.end()) continue;
    facts.reports[place.node] = report->second;
    place.zone = report->second.zone;
    if (place.zone.empty() && !zoned_nodes(cluster).empty() && has_surplus_nodes(after))
      return std::unexpected<std::string>(
          "this cluster places replicas by zone: restart the new node with cluster.zone");
  }
  if (change.what == NodeChange::What::replicate && has_surplus_nodes(after) &&
      !is_partially_replicated(after))
    return std::unexpected(
        std::format("with {} replicas, the loss of one zone would cost shards their quorum: add "
                    "nodes to the smaller zones, or use 3 replicas",
                    change.replicas));
  update_targets(cluster, after, facts);
  if (auto why = quorum_risk(cluster, after, change, facts))
    return std::unexpected(*std::move(why));
  if (auto why = disk_risk(cluster, after, facts)) return std::unexpected(*std::move(why));
  raise_revision(cluster, after);
  return changed;
}

std::optional<Standing> reconcile(const Standing& cluster, const ClusterFacts& facts) {
  using Kind = NodeChange::What;
  const bool is_first = cluster.layout.revision == 0;
  if (is_first && !can_write_first_revision(cluster, facts)) return std::nullopt;

  Standing after = cluster;
  for (Placement& place : after.places)
    if (place.role == Role::leaving && has_finished_leaving(cluster, facts, place.node))
      place.role = Role::gone;
  const NodesSeen seen{0, facts.are_connected(), {}, {}, {}};
  const auto attempt = [&](const NodeChange& change) {
    if (auto changed = change_nodes(after, change, seen)) after = std::move(changed->standing);
  };
  const auto nodes = nodes_in(facts.connected & remaining_nodes(cluster));
  for (const NodeNumber node : nodes)
    if (has_finished_joining(cluster, facts, node)) attempt({Kind::admit, node});
  const Standing with_old_zones = after;
  for (const NodeNumber node : nodes)
    if (has_new_zone(cluster, facts, node))
      attempt({.what = Kind::locate, .node = node, .zone = facts.reports[node]->zone});
  if (after != with_old_zones && would_overfill(cluster, after, facts)) after = with_old_zones;
  if (!is_partially_replicated(after))
    for (const NodeNumber node : nodes) attempt({Kind::revote, node});
  attempt({Kind::forget});
  update_targets(cluster, after, facts);
  if (!is_first && after == cluster) return std::nullopt;
  raise_revision(cluster, after);
  return after;
}

PlacementMap placement_map_of(const Standing& cluster) {
  PlacementMap map{cluster.layout.revision, replicas_of(cluster), cluster.layout.targets};
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    map.zones.push_back(place_at(cluster, node).zone);
  return map;
}

}  // namespace usher
