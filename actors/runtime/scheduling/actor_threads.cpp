#include "actors/runtime/scheduling/actor_threads.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include "actors/runtime/scheduling/actor_scheduler.hpp"

namespace usher {

struct ActorThreads::Impl {
  struct Config : caf::actor_system_config {
    Config(std::size_t threads, void (*load_more)(caf::actor_system_config&)) {
      set("scheduler.max-threads", threads);
      load<ActorScheduler>();
      if (load_more != nullptr) load_more(*this);
    }
  };
  Impl(std::size_t threads, void (*load_more)(caf::actor_system_config&))
      : config(threads, load_more), system(config) {}
  Config config;
  caf::actor_system system;
};

ActorThreads::ActorThreads(std::size_t scheduler_threads,
                           void (*load_more)(caf::actor_system_config&))
    : impl_(std::make_unique<Impl>(scheduler_threads, load_more)) {}
ActorThreads::~ActorThreads() = default;
caf::actor_system& ActorThreads::system() { return impl_->system; }

}  // namespace usher
