// Reads from this node's memory, which start no actor and ask no other node. They never block, and
// give nullopt if the caller has to ask the aggregate.
#pragma once

#include <optional>

#include "actors/market/core/codec.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher {

// A committed state of any age. It can prove only a fact that stays true.
template <class A>
std::optional<Seen<A>> committed_here(const Runtime& runtime, const typename A::Key& key) {
  const ShardNumber shard = runtime.shards.shard_of(slot_of(key));
  if (!runtime.options.recover_from_memory || !runtime.directory.is_readable(shard))
    return std::nullopt;
  return snapshot_in_memory<A>(runtime.journal, shard, key);
}

// Lets several reads of one slot share a read barrier. Construct it, ask one aggregate of the slot,
// and then call read() for the others. If this node has led the shard throughout, the first answer
// has confirmed that its journal is current.
class SharedBarrier {
 public:
  SharedBarrier(const Runtime& runtime, Slot slot)
      : runtime_(runtime), shard_(runtime.shards.shard_of(slot)), epoch_(current_epoch()) {}

  template <class A>
  [[nodiscard]] std::optional<Seen<A>> read(const typename A::Key& key) const {
    if (epoch_ == 0 || runtime_.shards.shard_of(slot_of(key)) != shard_) return std::nullopt;
    auto seen = committed_here<A>(runtime_, key);
    if (current_epoch() != epoch_) seen.reset();
    return seen;
  }

 private:
  [[nodiscard]] Epoch current_epoch() const {
    const bool leads = !runtime_.forwarding || runtime_.leaders[shard_] == runtime_.cluster.self;
    return leads ? runtime_.epochs[shard_].load() : 0;
  }

  const Runtime& runtime_;
  ShardNumber shard_;
  Epoch epoch_;
};

}  // namespace usher
