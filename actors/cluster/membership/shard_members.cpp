#include "actors/cluster/membership/shard_members.hpp"

#include <algorithm>

namespace usher {
namespace {

// The store that the cluster was founded with has the node's number, any other one of its own.
ReplicaId replica_at(const Standing& standing, NodeNumber node) {
  const StoreId store = store_at(standing, node);
  if (store == 0) return 0;
  const bool is_first = node <= standing.stores.size() && store == standing.stores[node - 1u];
  return is_first ? node : replica_of(node, store);
}

}  // namespace

Replicas replicas_of(const Standing& standing) {
  Replicas replicas;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    replicas.push_back({replica_at(standing, node), place_at(standing, node).role});
  return replicas;
}

std::vector<std::size_t> votes_in_all(const std::vector<NodeFigures>& shown,
                                      const std::vector<bool>& are_connected) {
  std::vector<std::size_t> votes(nodes_max);
  for (std::size_t from = 0; from < shown.size(); ++from) {
    if (!are_connected[from]) continue;  // what it led is led by others, who count it, too
    const auto& seen = shown[from].votes;
    for (std::size_t i = 0; i < std::min(seen.size(), votes.size()); ++i) votes[i] += seen[i];
  }
  return votes;
}

bool can_be_spared(NodeNumber node, const std::vector<std::size_t>& votes,
                   const std::vector<bool>& are_connected, ShardNumber shard_count) {
  std::size_t voters = 0, others_here = 0;
  for (std::size_t i = 0; i < votes.size(); ++i) {
    if (votes[i] == 0) continue;
    ++voters;
    if (i + 1 != node && are_connected[i] && votes[i] >= shard_count) ++others_here;
  }
  return 2 * others_here > voters;
}

// Who has not caught up yet can't stand in for the one that goes. Nor must that one be gone when a
// shard that was about to give it a vote has done so: then it would be missed for ever.
std::optional<std::string> why_not_remove(const Standing& standing, NodeNumber node,
                                          const std::vector<std::size_t>& votes,
                                          bool is_connected) {
  if (standing.phase != Phase::founded || !stays(standing, node)) return std::nullopt;
  const std::size_t whole = *std::max_element(votes.begin(), votes.end());
  if (is_connected && votes[node - 1u] < whole)
    return name_of(node) +
           " is joining: retry when `usher cluster status` shows it as a member, or stop it first";
  if (whole > 0 && votes[node - 1u] == 0 && place_at(standing, node).is_joining)
    return std::nullopt;  // nobody has ever counted on it
  std::size_t stay = 0, are_whole = 0;
  std::string others;
  for (NodeNumber other = 1; other <= nodes_max; ++other) {
    if (other == node || !stays(standing, other)) continue;
    ++stay;
    if (whole > 0 && votes[other - 1u] == whole)
      ++are_whole;
    else
      others += (others.empty() ? "node " : ", node ") + std::to_string(other);
  }
  if (stay == 0 || 2 * are_whole > stay) return std::nullopt;
  if (whole == 0 && !is_connected)
    return "no shard has a leader that could remove " + name_of(node) +
           ". If this persists, the quorum depends on that node: restart it, or run `usher cluster "
           "force`";
  return "the remaining nodes would have no quorum, because these do not vote in all shards yet: " +
         others + ". Retry when `usher cluster status` shows that they do";
}

NodeNumber missing_second(const Standing& standing, const std::vector<bool>& are_connected) {
  std::size_t counted = 0;
  NodeNumber missing = 0;
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    counted += counts(standing, node) ? 1u : 0u;
    if (place_at(standing, node).is_joining && !are_connected[node - 1u]) missing = node;
  }
  return counted == 1 ? missing : NodeNumber{0};
}

}  // namespace usher
