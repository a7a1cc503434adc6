#include "actors/cluster/membership/connectivity.hpp"

#include <algorithm>

namespace usher {
namespace {

bool is_in_any_view(NodeNumber node, const PeerViews& views) {
  return std::any_of(views.begin(), views.end(),
                     [&](PeerView view) { return (view & view_bit(node)) != 0; });
}

}  // namespace

std::vector<PeerLink> broken_links(const Standing& cluster, const PeerViews& views) {
  const auto runs = [&](NodeNumber node) {
    return store_at(cluster, node) != 0 && is_in_any_view(node, views);
  };
  const auto misses = [&](NodeNumber from, NodeNumber to) {
    return views[from - 1u] != 0 && (views[from - 1u] & view_bit(to)) == 0;
  };
  std::vector<PeerLink> links;
  for (NodeNumber high = 2; high <= nodes_max; ++high)
    for (NodeNumber low = 1; low < high; ++low)
      if (runs(low) && runs(high) && (misses(low, high) || misses(high, low)))
        links.emplace_back(low, high);
  return links;
}

std::optional<PeerLink> link_bridged_by(NodeNumber node, const Standing& cluster,
                                        const PeerViews& views) {
  const auto remains = [&](NodeNumber other) {
    return other != node && counts(cluster, other) && is_in_any_view(other, views);
  };
  auto links = broken_links(cluster, views);
  std::erase_if(links,
                [&](PeerLink link) { return !remains(link.first) || !remains(link.second); });
  if (links.empty()) return std::nullopt;
  for (NodeNumber other = 1; other <= nodes_max; ++other) {
    const auto touches = [&](PeerLink link) { return link.first == other || link.second == other; };
    if (remains(other) && std::none_of(links.begin(), links.end(), touches)) return std::nullopt;
  }
  return links.front();
}

NodeNumber node_with_quorum(const Standing& cluster, const PeerViews& views) {
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    std::vector<bool> reached(nodes_max);
    for (NodeNumber other = 1; other <= nodes_max; ++other)
      reached[other - 1u] = (views[node - 1u] & view_bit(other)) != 0;
    if (is_majority(cluster, reached)) return node;
  }
  return 0;
}

bool is_split_from(const Standing& own, NodeNumber self, const Standing& theirs, PeerView heard) {
  if (own.phase != Phase::founded || theirs.phase != Phase::founded ||
      own.stores == theirs.stores || store_at(theirs, self) == 0)
    return false;
  std::vector<bool> unknown(nodes_max);
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    unknown[node - 1u] = (heard & view_bit(node)) != 0 && place_at(own, node).store == 0;
  return is_majority(theirs, unknown);
}

}  // namespace usher
