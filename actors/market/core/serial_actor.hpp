// An actor that runs functions one after another. It owns state that belongs to no aggregate, which
// the functions reach through a shared pointer. Stop it with the node's other actors.
#pragma once

#include <caf/actor.hpp>
#include <functional>

namespace usher {

struct Runtime;

// `name` is for the log, and has static storage.
caf::actor spawn_serial_actor(caf::actor_system& system, const Runtime& runtime, const char* name);
// Any thread may call. `step` must not block.
void run_on(const caf::actor& serial_actor, std::function<void()> step);

}  // namespace usher
