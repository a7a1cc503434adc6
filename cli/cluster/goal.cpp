#include "cli/cluster/goal.hpp"

#include <algorithm>
#include <format>

namespace usher::cli {
namespace {

std::string some_of(std::uint64_t some, std::uint64_t all) {
  return std::format("{} of {}", some, all);
}

std::string left_to_balance(const ClusterSeen& seen) {
  const auto is_member = [](const NodeSeen& node) { return node.state == "member"; };
  const auto members =
      static_cast<std::uint64_t>(std::count_if(seen.nodes.begin(), seen.nodes.end(), is_member));
  std::uint64_t missing = 0;
  for (const NodeSeen& node : seen.nodes) {
    if (!is_member(node)) continue;
    if (!node.is_connected) return name_of(node.number) + " is not connected";
    if (seen.is_placed) continue;  // a node's share depends on its replica sets
    missing += seen.shards / members - std::min(node.leads, seen.shards / members);
  }
  return missing == 0 ? "" : some_of(missing, seen.shards) + " shards still have to change leader";
}

std::string left_to_drain(const NodeSeen& node, const ClusterSeen& seen) {
  if (node.leads == 0 && seen.without_leader > 0)
    return some_of(seen.without_leader, seen.shards) + " shards have no leader";
  if (node.leads == 0) return {};
  const bool has_heir = std::ranges::any_of(seen.nodes, [&](const NodeSeen& other) {
    return other.number != node.number && other.state == "member" && other.is_connected;
  });
  return name_of(node.number) + " leads " + some_of(node.leads, seen.shards) + " shards" +
         (has_heir ? "" : ", and no connected member can take over");
}

}  // namespace

std::string Goal::what_is_left(const ClusterSeen& seen) {
  if (auto moves = moves_text(seen); !moves.empty()) {
    const std::string blockers = removal_blockers_text(seen, node_);
    return blockers.empty() ? moves : blockers;
  }
  if (kind_ == Kind::placed) return {};
  if (kind_ == Kind::balanced) return left_to_balance(seen);
  const auto node = std::find_if(seen.nodes.begin(), seen.nodes.end(),
                                 [&](const NodeSeen& each) { return each.number == node_; });
  const std::string name = name_of(node_);
  if (node == seen.nodes.end()) return kind_ == Kind::gone ? "" : name + " is not a member";
  if (auto blockers = removal_blockers_text(seen, node_); !blockers.empty()) return blockers;
  if (kind_ == Kind::gone)
    return node->votes_in > 0
               ? name + " votes in " + some_of(node->votes_in, seen.shards) + " shards"
               : "waiting for all voters to confirm the removal of " + name;
  if (kind_ == Kind::drained) return left_to_drain(*node, seen);
  if (auto links = broken_links_text(seen, node_); !links.empty()) return links;
  if (!node->is_connected) return name + " is not connected";
  if (kind_ == Kind::joined) return left_to_join(*node, seen);
  const bool leads = shard_ < seen.leaders.size() && seen.leaders[shard_] == node_;
  return leads ? "" : name + " does not lead the shard yet";
}

std::string Goal::left_to_join(const NodeSeen& node, const ClusterSeen& seen) {
  if (seen.is_placed) return node.state == "joining" ? name_of(node_) + " is joining" : "";
  if (!entries_) {
    entries_ = 0;
    for (const NodeSeen& each : seen.nodes) entries_ = std::max(*entries_, each.applied);
  }
  const std::string name = name_of(node_);
  if (node.applied < *entries_)
    return name + " has " + some_of(node.applied, *entries_) + " log entries";
  if (node.state == "learner") return {};
  if (node.state != "joining" && node.votes_in == seen.shards)
    return seen.moving == 0
               ? ""
               : some_of(seen.moving, seen.shards) + " shards are changing their voters";
  return name + " is joining, and votes in " + some_of(node.votes_in, seen.shards) + " shards";
}

}  // namespace usher::cli
