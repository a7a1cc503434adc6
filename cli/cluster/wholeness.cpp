#include "cli/cluster/wholeness.hpp"

#include <algorithm>
#include <format>
#include <nlohmann/json.hpp>

#include "base/host_port.hpp"

namespace usher::cli {
namespace {

// But for what it lacks of the log.
std::string not_there(const ClusterSeen& seen) {
  if (!seen.broken_links.empty()) return broken_links_text(seen);
  for (const NodeSeen& node : seen.nodes) {
    const std::string name = std::format("node {}", node.number);
    if (node.state == "leaving") return name + " is leaving";
    if (!node.is_connected) return name + " is not connected";
    if (node.starts == 0) return name + " has not reported its state yet";
    if (!seen.is_placed && node.state != "learner" && node.votes_in < seen.shards)
      return std::format("{} votes in {} of {} shards", name, node.votes_in, seen.shards);
  }
  if (seen.without_leader > 0) return std::format("{} shards have no leader", seen.without_leader);
  return {};
}

std::string missing_replicas(const ClusterSeen& seen) {
  if (seen.moving > 0) return moves_text(seen);
  if (seen.under_replicated > 0)
    return std::format("{} shards are under-replicated", seen.under_replicated);
  for (const NodeSeen& node : seen.nodes)
    if (node.behind > 0) return std::format("node {} lacks {} records", node.number, node.behind);
  return {};
}

}  // namespace

std::optional<ClusterSeen> cluster_in(const std::string& json) {
  try {
    const auto all = nlohmann::json::parse(json);
    ClusterSeen seen{all.at("shards"), all.at("shardsWithoutLeader"), {}};
    for (const auto& node : all.at("nodes"))
      seen.nodes.push_back(
          {node.at("node"), node.at("address"), node.at("state"), node.at("isConnected"),
           node.at("votesIn"), node.at("applied"), node.at("starts"), node.value("leads", 0u),
           node.value("waitingFor", std::vector<std::uint64_t>{}), node.value("assigned", 0u),
           node.value("holds", 0u), node.value("behind", std::uint64_t{0})});
    seen.asked = all.value("node", 0u);
    seen.leaders = all.value("leaders", seen.leaders);
    seen.broken_links = all.value("brokenLinks", seen.broken_links);
    seen.is_placed = all.value("isPlaced", false);
    seen.moving = all.value("shardsMoving", 0u);
    seen.under_replicated = all.value("shardsUnderReplicated", 0u);
    return seen;
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

std::uint64_t started_again(const ClusterSeen& before, const ClusterSeen& now,
                            std::uint64_t expected) {
  for (const NodeSeen& node : now.nodes)
    for (const NodeSeen& former : before.nodes)
      if (node.number == former.number && node.number != expected && node.starts != former.starts)
        return node.number;
  return 0;
}

std::string broken_links_text(const ClusterSeen& seen, std::uint64_t node) {
  std::string text;
  for (const auto& [low, high] : seen.broken_links) {
    if (node != 0 && node != low && node != high) continue;
    if (!text.empty()) text += "; ";
    text += std::format("the link between node {} and node {} is down", low, high);
  }
  return text;
}

std::string removal_blockers_text(const ClusterSeen& seen, std::uint64_t node) {
  const auto leaving = std::ranges::find(seen.nodes, node, &NodeSeen::number);
  if (leaving == seen.nodes.end()) return {};
  std::string names;
  for (const NodeSeen& other : seen.nodes)
    if (!other.is_connected && std::ranges::count(leaving->waiting_for, other.number) > 0)
      names += (names.empty() ? "node " : ", node ") + std::to_string(other.number);
  if (names.empty()) return {};
  return std::format(
      "the removal of node {} needs confirmation from {} (not connected): start or remove {}", node,
      names, names);
}

std::string moves_text(const ClusterSeen& seen) {
  if (!seen.is_placed) return {};
  std::uint64_t records = 0, surplus = 0;
  std::string absent;
  for (const NodeSeen& node : seen.nodes) {
    records += node.behind;
    if (node.is_connected) surplus += node.holds - std::min(node.holds, node.assigned);
    if (!node.is_connected && node.assigned > 0)
      absent += std::format("; node {} is not connected", node.number);
  }
  if (seen.moving > 0)
    return std::format("{} of {} shards are moving, {} records left to copy{}", seen.moving,
                       seen.shards, records, absent);
  return surplus == 0 ? "" : std::format("{} old replicas are left to delete{}", surplus, absent);
}

std::string host_of(const std::string& address) {
  return host_port(address).value_or(HostPort{address}).host;
}

std::string Wholeness::missing(const ClusterSeen& seen) {
  if (auto why = not_there(seen); !why.empty()) {
    most_applied_.clear();
    return why;
  }
  if (seen.is_placed) return missing_replicas(seen);
  std::uint64_t most = 0;
  for (const NodeSeen& node : seen.nodes) most = std::max(most, node.applied);
  most_applied_.push_back(most);
  if (most_applied_.size() > looks) most_applied_.pop_front();
  const std::uint64_t wanted = most_applied_.size() < looks ? most : most_applied_.front();
  for (const NodeSeen& node : seen.nodes)
    if (node.applied < wanted)
      return std::format("node {} lacks {} log entries", node.number, wanted - node.applied);
  return {};
}

}  // namespace usher::cli
