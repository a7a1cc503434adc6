// Combines every node's view of its peer links. One node's own sessions are not enough to decide
// that an operation is safe: the nodes that remain must also reach each other. Pure functions.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "actors/cluster/membership/founding.hpp"

namespace usher {

// The nodes that one node reaches, itself included, as a set of view_bit(). 0: unknown, because the
// node is unreachable or uses an older protocol.
using PeerView = std::uint16_t;
using PeerViews = std::array<PeerView, nodes_max>;   // by node number - 1
using PeerLink = std::pair<NodeNumber, NodeNumber>;  // lower number first

[[nodiscard]] constexpr PeerView view_bit(NodeNumber node) {
  return static_cast<PeerView>(1u << (node - 1u));
}

// Links that are down although both of their nodes are known to be running.
[[nodiscard]] std::vector<PeerLink> broken_links(const Standing& cluster, const PeerViews& views);

// A broken link that makes `node` indispensable: no other voter reaches all remaining voters.
[[nodiscard]] std::optional<PeerLink> link_bridged_by(NodeNumber node, const Standing& cluster,
                                                      const PeerViews& views);

// A node that reaches a quorum; 0 if none is known to.
[[nodiscard]] NodeNumber node_with_quorum(const Standing& cluster, const PeerViews& views);

// Whether `theirs` is a different cluster that counts `self` as a member and has a quorum among
// the `heard` nodes that `own` never had. Then `own` was bootstrapped beside a running cluster.
[[nodiscard]] bool is_split_from(const Standing& own, NodeNumber self, const Standing& theirs,
                                 PeerView heard);

}  // namespace usher
