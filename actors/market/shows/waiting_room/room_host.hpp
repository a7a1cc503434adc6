// The actor that holds a waiting room's line. Its shard starts and stops it like an aggregate.
#pragma once

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"
#include "actors/runtime/entities/aggregate_actor.hpp"

namespace usher {

template <>
struct Hosted<WaitingRoom> {
  using Wait = NothingMore;
  static bool is_repeatable(const WaitingRoom::Command&) { return true; }
  static std::optional<WaitingRoom::Command> taking_back(const WaitingRoom::State&) { return {}; }
};

template <>
class AggregateHost<WaitingRoom> {
 public:
  struct Place {
    const Runtime* runtime;  // of a node of the shop, so its gauges are MarketGauges
    RoomId key;
    ShardNumber shard;
    Epoch epoch;
    caf::actor shard_actor;
    caf::actor reminders;
  };
  static caf::behavior make(caf::event_based_actor* self, Place place);
};

}  // namespace usher
