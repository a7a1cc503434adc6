#include "actors/cluster/membership/move_checks.hpp"

#include <algorithm>
#include <cmath>
#include <format>
#include <numeric>

namespace usher {
namespace {

// A copied shard takes extra space until it is compacted.
constexpr double copy_overhead = 1.25;

ReplicaSet nodes_with_new_store(const Standing& before, const Standing& after) {
  ReplicaSet nodes;
  for (const NodeNumber node : nodes_in(remaining_nodes(after)))
    nodes.set(node, store_at(before, node) != store_at(after, node));
  return nodes;
}

std::string not_connected_text(ReplicaSet nodes) {
  std::string text;
  for (const NodeNumber node : nodes_in(nodes)) text += (text.empty() ? "" : ", ") + name_of(node);
  return text + (nodes.count() == 1 ? " is" : " are") + " not connected";
}

// From the node with the most records, where fixed costs distort it least.
double bytes_per_record(const ClusterFacts& facts) {
  Offset most = 0;
  double bytes = 0;
  for (const auto& report : facts.reports) {
    if (!report) continue;
    const auto records = std::accumulate(report->records.begin(), report->records.end(), Offset{0});
    if (records <= most) continue;
    most = records;
    bytes = static_cast<double>(report->used_bytes) / static_cast<double>(records);
  }
  return bytes;
}

std::string mebibytes_text(double bytes) {
  return std::format("{} MiB", static_cast<std::uint64_t>(std::ceil(bytes / (1 << 20))));
}

}  // namespace

std::optional<std::string> quorum_risk(const Standing& before, const Standing& after,
                                       const NodeChange& change, const ClusterFacts& facts) {
  using Kind = NodeChange::What;
  if (!after.layout.is_placed()) return std::nullopt;  // change_nodes() checks the one quorum
  const ReplicaSet renewed = nodes_with_new_store(before, after);
  const ReplicaSet with_data = facts.connected & ~renewed, running = facts.connected | renewed;
  // Repairs must work while nodes are down. Other changes can wait.
  const bool is_repair =
      renewed.any() || change.what == Kind::remove || change.what == Kind::undrain;
  // Of several dead nodes one has to go first. Moves to the others wait, with their old voters.
  const bool removes_dead_node = change.what == Kind::remove && !running.test(change.node);
  const auto health = shard_health(before, facts);
  for (ShardNumber shard = 0; shard < facts.shard_count(); ++shard) {
    const ReplicaSet target = target_voters(after, shard), voters = health[shard].voters;
    if (target == target_voters(before, shard) && (target & renewed).none()) continue;
    const std::string name = std::format("shard {}", shard);
    if (!has_quorum(voters, with_data))
      return name + " has no quorum, because " + not_connected_text(voters & ~with_data) +
             ": restart the missing nodes. If their data is lost, run `usher cluster force`";
    const ReplicaSet missing = target & ~running;
    if (missing.none() || removes_dead_node || (is_repair && has_quorum(target, running))) continue;
    return "this would endanger the quorum of " + name + ", because " +
           not_connected_text(missing) + ": restart or remove the missing nodes first";
  }
  return std::nullopt;
}

// Space that the same change frees does not count, because copies come before deletions.
std::optional<std::string> disk_risk(const Standing& before, const Standing& after,
                                     const ClusterFacts& facts) {
  ReplicaSet gaining = nodes_with_new_store(before, after);
  std::array<Offset, nodes_max + 1> incoming{};
  for (ShardNumber shard = 0; shard < facts.shard_count(); ++shard) {
    gaining |= target_of(after, shard) & ~target_of(before, shard);
    Offset records = 0;
    for (NodeNumber node = 1; node <= nodes_max; ++node)
      records = std::max(records, facts.records(node, shard));
    for (const NodeNumber node : nodes_in(target_of(after, shard)))
      incoming[node] += records - facts.records(node, shard);
  }
  const double record_bytes = bytes_per_record(facts) * copy_overhead;
  for (const NodeNumber node : nodes_in(gaining)) {
    const auto& report = facts.reports[node];
    if (!report) continue;
    const double needed = static_cast<double>(incoming[node]) * record_bytes;
    const auto available = static_cast<double>(report->free_bytes);
    const auto reserve = static_cast<double>(report->reserve_bytes);
    if (needed + reserve > available)
      return std::format(
          "{} has too little disk space: it would receive about {} and must keep {} "
          "(cluster.disk_reserve), but only {} are free",
          name_of(node), mebibytes_text(needed), mebibytes_text(reserve),
          mebibytes_text(available));
  }
  return std::nullopt;
}

}  // namespace usher
