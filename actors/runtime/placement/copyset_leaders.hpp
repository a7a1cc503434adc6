// Chooses each shard's preferred leader when nodes hold different shards. Pure.
#pragma once

#include <vector>

#include "actors/runtime/shard_directory.hpp"

namespace usher {

// A copyset is a set of nodes that share shards. Every follower costs a leader's batch one sync, so
// each node leads within one copyset where the layout allows it, and all lead about equally many
// shards. The result is by shard; 0: none of its nodes is eligible.
[[nodiscard]] std::vector<NodeNumber> copyset_leaders(const ReplicaMap& targets,
                                                      ReplicaSet eligible);

}  // namespace usher
