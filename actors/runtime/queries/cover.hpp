// Chooses the replicas that answer a query. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "actors/runtime/shard_directory.hpp"
#include "actors/runtime/shard_scan.hpp"

namespace usher {

struct CoverPart {
  NodeNumber node = 0;
  ShardSet shards;
  bool operator==(const CoverPart&) const = default;
};

// Assigns each shard to exactly one replica that is not excluded: to `self` if possible, then
// greedily to the node that holds most of the rest. `rotation` breaks ties, to spread the load.
// nullopt: a shard has no such replica.
[[nodiscard]] std::optional<std::vector<CoverPart>> plan_cover(const ReplicaMap& replicas,
                                                               ShardSet shards, NodeNumber self,
                                                               ReplicaSet excluded,
                                                               std::size_t rotation);

}  // namespace usher
