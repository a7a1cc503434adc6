#include "actors/market/core/task.hpp"

#include <exception>

#include "actors/runtime/failures.hpp"
#include "base/log/log.hpp"

namespace usher::detail {

std::shared_ptr<void> TaskPromise::own(std::coroutine_handle<> coroutine) {
  std::shared_ptr<void> owner{coroutine.address(), [coroutine](void*) { coroutine.destroy(); }};
  frame = owner;
  return owner;
}

void TaskPromise::resume() const {
  const auto owner = frame.lock();
  const Tracing tracing{trace};
  std::coroutine_handle<>::from_address(owner.get()).resume();
}

void TaskPromise::log_exception() {
  log::error("a use case failed", {{"why", words_of(std::current_exception())}});
}

}  // namespace usher::detail
