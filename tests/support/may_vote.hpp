// An oracle for removals: a node may leave for good only when no replica counts on its vote.
#pragma once

#include <algorithm>
#include <optional>

#include "actors/runtime/placement/members.hpp"

namespace usher::testing {

// Whether the replica may still vote in some shard, as far as this store has applied their logs. A
// shard without readable members counts as one in which it votes.
inline bool may_vote(const Store& store, ShardNumber shard_count, ClusterId cluster,
                     ReplicaId replica) {
  for (ShardNumber shard = 0; shard < shard_count; ++shard) {
    const auto members = read_members(store, shard, cluster).value_or(std::nullopt);
    if (!members || std::ranges::contains(members->voters, replica)) return true;
  }
  return false;
}

}  // namespace usher::testing
