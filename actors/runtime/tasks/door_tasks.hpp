// The commands and reads of the runtime's Door as tasks. The door must outlive them. A caller needs
// door.hpp as well, unless Compiled<A> is an extern template.
#pragma once

#include <utility>

#include "actors/runtime/compiled.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

template <class A>
Task<Seen<A>> ask(Door& door, typename A::Key key, typename A::Command command,
                  const AskOptions& options) {
  return Compiled<A>::ask(door, {std::move(key), std::move(command)}, options);
}

template <class A>
Task<Seen<A>> get(Door& door, typename A::Key key, TimeMs deadline) {
  return Compiled<A>::get(door, {std::move(key)}, deadline);
}

}  // namespace usher
