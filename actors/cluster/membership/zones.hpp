// Who votes, where nodes are lost together: those of one rack, one room, one provider's zone. A
// cluster goes on without any one zone if each has fewer than half of the votes. So where a zone
// has too many nodes, some of them are learners: they keep all data and take requests as the others
// do, and no write waits for them (docs/decisions/0033). Pure functions.
#pragma once

#include <string>
#include <vector>

#include "actors/cluster/membership/founding.hpp"

namespace usher {

// With fewer zones, one of them is always part of every quorum.
inline constexpr std::size_t zones_min = 3;

// Everybody who counts has said where it is.
[[nodiscard]] bool has_zones(const Standing& cluster);

// As many as can vote so that no zone has half of the votes; of one zone first those that vote
// already. Where that can't be, as there are fewer than three zones: all. Who does not count yet is
// reckoned with only while it is connected. `are_connected`: by number - 1.
[[nodiscard]] std::vector<NodeNumber> wanted_voters(const Standing& cluster,
                                                    const std::vector<bool>& are_connected);

// Those without which no majority would be left, by name; none unless has_zones().
[[nodiscard]] std::vector<std::string> vital_zones(const Standing& cluster);

// How many of these nodes, by number - 1, must not be lost: the others are no majority. None, if
// all of them are none.
[[nodiscard]] std::size_t vital_nodes(const Standing& cluster, std::vector<bool> are_there);

}  // namespace usher
