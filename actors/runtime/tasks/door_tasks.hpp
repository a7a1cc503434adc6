// The commands and reads of the runtime's Door as tasks, for the services. The door must outlive
// them.
#pragma once

#include <utility>

#include "actors/runtime/door.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

template <class A>
Task<Seen<A>> ask_aggregate(Door& door, typename A::Key key, typename A::Command command,
                            AskOptions options) {
  return Compiled<A>::ask(door, {std::move(key), std::move(command)}, options);
}

template <class A>
Task<Seen<A>> read_aggregate(Door& door, typename A::Key key, TimeMs deadline) {
  return Compiled<A>::get(door, {std::move(key)}, deadline);
}

// The answer may lack what was committed within the last `lag_ms_max`.
template <class A>
Task<Seen<A>> read_recent_aggregate(Door& door, typename A::Key key, DurationMs lag_ms_max,
                                    TimeMs deadline) {
  return from_callback<Seen<A>>(
      [&door, key = std::move(key), lag_ms_max, deadline](Callback<Seen<A>> done) mutable {
        door.get_recent<A>(std::move(key), lag_ms_max, deadline, std::move(done));
      });
}

}  // namespace usher
