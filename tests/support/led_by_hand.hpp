// A node among others whose shards are all open, though nobody has agreed on that: who leads is
// whom the test says (Runtime::leaders), and what a node does stands in its own journal alone.
#pragma once

#include <caf/send.hpp>
#include <memory>
#include <numeric>
#include <vector>

#include "actors/runtime/messages.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/runtime.hpp"
#include "base/invariant.hpp"

namespace usher::testing {

// Before its start().
inline void open_by_hand(const Runtime& node) {
  auto& runtime = const_cast<Runtime&>(node);
  // That of a standalone node, at the same address: Runtime::directory refers into it.
  std::destroy_at(runtime.replicator.get());
  std::construct_at(runtime.replicator.get(), runtime.journal);
  runtime.fence = {};
  std::vector<ShardNumber> all(runtime.shard_actors.size());
  std::iota(all.begin(), all.end(), ShardNumber{0});
  const auto epochs = runtime.replicator->lead(all);
  INVARIANT(epochs.has_value());
  for (const ShardNumber shard : all)
    caf::anon_send(runtime.shard_actors[shard], Start{(*epochs)[shard]});
}

}  // namespace usher::testing
