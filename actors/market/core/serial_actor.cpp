#include "actors/market/core/serial_actor.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/runtime/failures.hpp"
#include "actors/runtime/messages.hpp"

namespace usher {

struct SerialStep {
  std::function<void()> run;
};

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::SerialStep)

namespace usher {

caf::actor spawn_serial_actor(caf::actor_system& system, const Runtime& runtime, const char* name) {
  return system.spawn<caf::lazy_init>(
      [&runtime, name](caf::event_based_actor* self) -> caf::behavior {
        needs_a_restart(self, runtime, name);
        return {
            [](const SerialStep& step) { step.run(); },
            [self](Stop) {
              self->quit();
              return Stopped{};
            },
        };
      });
}

void run_on(const caf::actor& serial_actor, std::function<void()> step) {
  caf::anon_send(serial_actor, SerialStep{std::move(step)});
}

}  // namespace usher
