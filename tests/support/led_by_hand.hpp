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
  runtime.replicator = std::make_unique<Replicator>(runtime.journal);  // of a node that is alone
  runtime.fence = {};
  std::vector<ShardNumber> all(runtime.shard_actors.size());
  std::iota(all.begin(), all.end(), ShardNumber{0});
  const auto epochs = runtime.replicator->lead(all);
  INVARIANT(epochs.has_value());
  for (const ShardNumber shard : all)
    caf::anon_send(runtime.shard_actors[shard], Start{(*epochs)[shard]});
}

}  // namespace usher::testing
