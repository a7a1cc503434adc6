#include "actors/market/events/delivery/webhooks.hpp"

#include <caf/actor_system.hpp>
#include <caf/scoped_actor.hpp>
#include <chrono>
#include <utility>

#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/scheduling/fair_line.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"

namespace usher {

// Attempts; each webhook has a few of them.
static constexpr std::size_t waiting_attempts_max = 10'000;

Webhooks::Webhooks(caf::actor_system& system, const Runtime& runtime, WebhookOptions options,
                   std::function<std::string(const LoggedEvent&)> body_of)
    : system_(system) {
  const auto workers = options.workers;
  workers_ = spawn_worker_pool(
      system, runtime.options, runtime.gauges,
      {.name = "webhook workers", .workers = workers, .queue_max = workers}, nullptr, runtime.log);
  line_ = spawn_fair_line(system, workers_,
                          {.name = "the webhook queue",
                           .limits = {workers, waiting_attempts_max, 0},
                           .simulated = runtime.options.simulated},
                          {nullptr, &runtime.gauges.failures, &runtime.gauges.actor_failed},
                          runtime.log);
  auto& parts = delivery_parts(runtime);
  parts.webhooks = std::move(options);
  parts.body_of = std::move(body_of);
  parts.workers = line_;
}

bool Webhooks::stop(DurationMs limit_ms) {
  caf::scoped_actor self{system_};
  bool finished = true;
  for (const auto& actor : {line_, workers_}) {
    bool stopped = false;
    self->request(actor, std::chrono::milliseconds(limit_ms), Stop{})
        .receive([&](Stopped) { stopped = true; }, [](const caf::error&) {});
    finished = finished && stopped;
  }
  return finished;
}

}  // namespace usher
