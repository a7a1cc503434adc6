// Which nodes should hold each shard, and the membership changes that get a shard there. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/runtime/placement/members.hpp"
#include "actors/runtime/shard_directory.hpp"

namespace usher {

// Committed cluster metadata. A version has the same contents on every node, and a node never goes
// back to an earlier one, even after a restart. Targets may change while replicas are moving.
struct PlacementMap {
  std::uint64_t version = 0;  // 0: nothing is committed yet
  Replicas nodes;             // store IDs and roles as of this version
  // Empty: every node holds every shard. Once a version lists targets, all later ones must.
  ReplicaMap targets;
  std::vector<std::string> zones = {};  // parallel to `nodes`, or empty

  [[nodiscard]] bool is_placed() const { return !targets.empty(); }
  bool operator==(const PlacementMap&) const = default;
};

// A replica's ID combines the ID of its store with its generation: the version of the map under
// which it was added, or 0 if that map had no targets. A shard that returns to a node does so under
// a later map, so no ID is used twice.
[[nodiscard]] constexpr ReplicaId replica_in(ReplicaId store, std::uint64_t generation) {
  return store + (generation << node_bits);
}
[[nodiscard]] constexpr std::uint64_t generation_in(ReplicaId store, ReplicaId replica) {
  return (replica - store) >> node_bits;
}
// Store IDs have 48 random bits, so those of a node's other disks are far out of this range.
[[nodiscard]] constexpr bool is_on_store(ReplicaId replica, ReplicaId store,
                                         std::uint64_t generation_max) {
  return store != 0 && node_of(replica) == node_of(store) &&
         generation_in(store, replica) <= generation_max;
}
// 0: there is none.
[[nodiscard]] ReplicaId member_on_store(const consensus::Members& members, ReplicaId store,
                                        std::uint64_t generation_max);
// nullopt: the replica is on a store that the map does not have, or was added under a later map.
[[nodiscard]] std::optional<std::uint64_t> generation_of(ReplicaId replica,
                                                         const PlacementMap& map);

// The shard's target by node. A node that is a member keeps its ID; the others get new ones.
[[nodiscard]] Replicas target_replicas(const PlacementMap& map, ShardNumber shard,
                                       const consensus::Members& members);
[[nodiscard]] bool is_on_target(const consensus::Members& members, const Replicas& target);

// The next step towards the shard's target, for its leader. It moves one replica at a time (add a
// learner, promote it, remove a voter), and never removes a live voter before its replacement
// votes. `down`: nodes that have been silent for seconds.
[[nodiscard]] NextChange next_move(const consensus::Progress& progress, const PlacementMap& map,
                                   ReplicaId leader, ReplicaSet down = {});

}  // namespace usher
