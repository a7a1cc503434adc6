// Who sends webhooks on a node: made behind the node and before it starts, stopped behind it. Not
// with it, as its gateway is: somebody else's server that hangs would take the time in which the
// journal closes.
#pragma once

#include <caf/actor.hpp>
#include <caf/fwd.hpp>
#include <functional>
#include <string>

#include "actors/market/events/delivery/webhook.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher {

struct LoggedEvent;

class Webhooks {
 public:
  // `runtime`: of a node of the shop. `body_of`: what is sent; any thread.
  Webhooks(caf::actor_system& system, const Runtime& runtime, WebhookOptions options,
           std::function<std::string(const LoggedEvent&)> body_of);

  // Blocks the calling (foreign) thread for at most `limit_ms`; false: an attempt was not finished.
  bool stop(DurationMs limit_ms);

 private:
  caf::actor_system& system_;
  caf::actor workers_, line_;
};

}  // namespace usher
