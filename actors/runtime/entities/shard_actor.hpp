// One shard: owns its aggregates (activates them on the first message,
// passivates them when unused or too many) and its reminder actor.
#pragma once

#include "actors/runtime/entities/aggregate_actor.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

// Takes Start (before it, and from Deposed to the next one, everything is refused as unavailable),
// Ask<A> and Get<A> of the
// application's aggregates and the runtime's own, Due, Stop (passivates everything, then answers
// Stopped and ends; messages that come after it are refused as unavailable, but for aggregates that
// still wait for something).
caf::actor spawn_shard_of(ResidentKinds kinds, caf::actor_system& system, const Runtime& runtime,
                          ShardNumber shard);

template <class App>
caf::actor spawn_shard_actor(caf::actor_system& system, const Runtime& runtime, ShardNumber shard) {
  return spawn_shard_of(kinds_of(typename AllResidents<App>::List{}), system, runtime, shard);
}

}  // namespace usher
