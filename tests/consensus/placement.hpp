// Which nodes would have which shard, if not each had all. Only the simulation places so
// (docs/lab/scale.md). Pure: the same arguments give the same placement.
#pragma once

#include <cstddef>
#include <set>
#include <vector>

namespace usher::consensus::sim {

// What may be lost at once; each is part of the next.
enum class Domain { node, rack, region };

using NodeSet = std::set<int>;

// Nodes (from 1 on) are dealt out to the racks in turn, and racks to the regions.
struct Layout {
  int nodes = 50;
  int racks = 10;  // in all regions together
  int regions = 1;

  [[nodiscard]] int number_of(Domain domain, int node) const;  // from 0 on
  [[nodiscard]] NodeSet around(Domain domain, int node) const;
};

using Holders = std::vector<int>;        // the nodes of one group; the first is to lead it
using Placement = std::vector<Holders>;  // by group

// A group's replicas lie as far apart as they can, looking at nothing larger than `apart`; among
// nodes that are equal in this, the one with the fewest replicas is taken. `replicas` <= nodes.
[[nodiscard]] Placement place(const Layout& layout, Domain apart, std::size_t groups,
                              std::size_t replicas);

// With other nodes in the place of the lost ones, chosen in the same way; nothing else moves. A
// group without a majority stays as it is, as it can't agree on a change. One for which there are
// too few nodes left gets smaller.
[[nodiscard]] Placement without(const NodeSet& lost, const Layout& layout, Domain apart,
                                Placement placement);

[[nodiscard]] bool keeps_majority(const Holders& holders, const NodeSet& lost);

// The groups that the loss of some one node, rack or region would leave without a majority.
[[nodiscard]] std::size_t at_risk(const Placement& placement, const Layout& layout, Domain domain);

}  // namespace usher::consensus::sim
