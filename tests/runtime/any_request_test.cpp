// A request with an erased type must behave like the typed CAF message.
#include "actors/runtime/entities/any_request.hpp"

#include <doctest/doctest.h>

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include "tests/runtime/counters.hpp"

namespace usher {
namespace any_request_test {

using counters::Counter;

TEST_CASE("an erased request matches only its own type, and can be passed on as a message") {
  caf::actor_system_config config;
  caf::actor_system system{config};
  caf::scoped_actor self{system};
  const auto captured = std::make_shared<int>();
  send_request(nullptr, caf::actor{self},
               Compiled<Counter>::erase(Get<Counter>{{}, 7, [captured](const auto&) {}}));

  self->receive([](Ask<Counter>&) { FAIL("matched another type"); },
                [&](Get<Counter>& get) {
                  ++get.deadline;
                  self->send(self, self->current_mailbox_element()->move_content_to_message());
                });
  CHECK(captured.use_count() == 2);
  self->receive([](const Get<Counter>& get) { CHECK(get.deadline == 8); });
  CHECK(captured.use_count() == 1);
}

}  // namespace any_request_test
}  // namespace usher
