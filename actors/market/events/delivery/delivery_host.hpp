// The resident that hands a subscription's events out: it does for the dispatcher what that can't
// do itself. It reads the log of this node, writes the subscription's row under its shard's epoch,
// and lets members wait. It comes and goes as an aggregate's host does.
#pragma once

#include <caf/actor.hpp>
#include <caf/behavior.hpp>
#include <caf/event_based_actor.hpp>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/subscription_hosting.hpp"
#include "actors/runtime/entities/aggregate_actor.hpp"

namespace usher {

template <>
class AggregateHost<Delivery> {
 public:
  struct Place {
    const Runtime* runtime;  // of a node of the shop (delivery_parts.hpp)
    DeliveryId key;
    ShardNumber shard;
    Epoch epoch;
    caf::actor shard_actor;
    caf::actor reminders;
  };
  static caf::behavior make(caf::event_based_actor* self, Place place);
};

}  // namespace usher
