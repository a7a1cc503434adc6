// Defects of partial replication. Each alters a node's inputs so that it behaves as if one
// safeguard were missing, which keeps test switches out of the product.
#pragma once

#include "actors/runtime/placement/placement_map.hpp"
#include "tests/sim/cluster_parts.hpp"

namespace usher::sim {

enum class MoveMutant : std::uint8_t {
  none,
  reused_id,         // a restart forgets which IDs were dropped
  early_drop,        // a replica is dropped on the map alone
  unconfirmed_drop,  // or on its removal, before every voter has stored that
  stale_map,         // a leader acts on its map however old it is
  unfiltered_scan,   // a query scans all local shards instead of the requested ones
  absent_as_empty,   // a query skips the shards that the node lacks
};

void mutate_start(MoveMutant mutant, Member& member);
void mutate_map(MoveMutant mutant, const Member& member, PlacementMap& map);
void mutate_frame(MoveMutant mutant, const Member& receiver, Network::Frame& frame);

}  // namespace usher::sim
