// The actor of a show's allocator. It commits one batch at a time (allocation_batch.hpp), so
// contention makes batches larger. It is activated and passivated like an aggregate.
#pragma once

#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/runtime/entities/aggregate_actor.hpp"

namespace usher {

template <>
class AggregateHost<Allocator> {
 public:
  struct Place {
    const Runtime* runtime;
    AllocatorId key;
    ShardNumber shard;
    Epoch epoch;
    caf::actor shard_actor;
    caf::actor reminders;
  };
  static caf::behavior make(caf::event_based_actor* self, Place place);
};

}  // namespace usher
