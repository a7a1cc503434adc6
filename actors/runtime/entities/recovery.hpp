// Reads one aggregate on a reader's thread.
#pragma once

#include <utility>

#include "actors/runtime/messages.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher {

// Not behind `deadline`: however slow the disk is, it does not work for clients that have left.
template <class A>
Job recovery_job(const Runtime& runtime, ShardNumber shard, typename A::Key key, TimeMs deadline) {
  return {[&runtime, shard, key = std::move(key), deadline] {
    if (runtime.clock.now_ms() > deadline) return caf::make_message(Recovered<A>{{}, true});
    return caf::make_message(Recovered<A>{stored_aggregate<A>(runtime.journal, shard, key)});
  }};
}

}  // namespace usher
