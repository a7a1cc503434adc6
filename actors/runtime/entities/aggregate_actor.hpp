// The generic host of every aggregate: recover, decide, append, then set off effects and reply, in
// this order. Nothing leaves the actor (answer, effect) before
// the events that it depends on are durable.
//
// While an append is in flight commands wait; when it is done, all that wait are decided one after
// the other and appended as one: a hot ticket gets faster with contention instead of slower.
//
// A resident with its own host includes this header and specializes AggregateHost<A> with a struct
// `Place {runtime, key, shard, epoch, shard_actor, reminders}` and a function `make(self, place)`.
// Its actor handles Ask<A>, Get<A> and Notice, and sends Leaving<A> and Gone<A> (messages.hpp).
#pragma once

#include <caf/event_based_actor.hpp>
#include <caf/stateful_actor.hpp>

#include "actors/runtime/entities/recovery.hpp"
#include "actors/runtime/entities/resident_kind.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/outbox.hpp"
#include "actors/runtime/projections/derivation.hpp"

namespace usher {

// Sets `place.finished`.
caf::actor spawn_aggregate_actor(caf::event_based_actor* parent, const ResidentKind& kind,
                                 HostPlace& place);

}  // namespace usher
