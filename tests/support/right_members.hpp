// Whether a disk knows that each shard's members are the replicas that there are, each with a vote
// if it is to have one. Then everything that was acknowledged is on a majority of them, and one
// more disk may be lost.
#pragma once

#include <algorithm>
#include <memory>
#include <vector>

#include "actors/runtime/placement/members.hpp"
#include "tests/support/memory_store.hpp"

namespace usher::test {

// `nodes`: how many founded the cluster.
inline bool has_right_members(const MemoryDisk& disk, ShardNumber shard_count, ClusterId cluster,
                              const Replicas& replicas, NodeNumber nodes) {
  const MemoryStore store{disk.copy()};
  consensus::Members founders, wanted;
  for (ReplicaId node = 1; node <= nodes; ++node) founders.voters.push_back(node);
  for (const Replica& replica : replicas) {
    if (replica.has_vote())
      wanted.voters.push_back(replica.id);
    else if (replica.is_there())
      wanted.learners.push_back(replica.id);
  }
  const auto sorted = [](std::vector<ReplicaId> ids) {
    std::sort(ids.begin(), ids.end());
    return ids;
  };
  for (ShardNumber shard = 0; shard < shard_count; ++shard) {
    const auto members = read_members(store, shard, cluster).value().value_or(founders);
    if (sorted(members.voters) != sorted(wanted.voters) ||
        sorted(members.learners) != sorted(wanted.learners))
      return false;
  }
  return true;
}

}  // namespace usher::test
