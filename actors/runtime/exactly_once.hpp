// A callback that is called exactly once, whatever becomes of what holds it: one that is dropped
// uncalled (its actor is gone) is answered with a failure.
#pragma once

#include <atomic>
#include <cstddef>
#include <memory>
#include <utility>
#include <variant>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/runtime.hpp"
#include "base/invariant.hpp"
#include "base/log/log.hpp"
#include "base/trace.hpp"

namespace usher {

inline void count_failure(Gauges& gauges, const Refusal& refusal) {
  const auto* failure = std::get_if<Failure>(&refusal.why);
  if (!failure) return;
  gauges.asks_failed[static_cast<std::size_t>(*failure)].fetch_add(1, std::memory_order_relaxed);
  // An overload is no time for a line more for each request.
  const auto tell = *failure == Failure::unknown ? log::info : log::debug;
  tell("an actor request failed", {{"why", name_of(*failure)}});
}

template <class T>
class Once {
 public:
  // `counts`: it was counted as an ask in flight, and is counted out when it is answered.
  Once(Callback<T> done, const Runtime& runtime, bool counts,
       Failure if_dropped = Failure::unavailable)
      : done_(std::move(done)), runtime_(runtime), if_dropped_(if_dropped), counts_(counts) {}
  ~Once() {
    if (!called_.load(std::memory_order_relaxed))
      answer(tl::unexpected(Refusal{if_dropped_, 0, {}}));
  }
  Once(const Once&) = delete;
  Once& operator=(const Once&) = delete;

  // Whoever asked is not ours: what its callback throws ends no actor. What it asks next is for the
  // same request.
  void answer(Answered<T> value) noexcept {
    if (called_.exchange(true)) return;
    const Tracing tracing{trace_};
    if (counts_) {
      const auto before = runtime_.gauges.asks_in_flight.fetch_sub(1, std::memory_order_relaxed);
      INVARIANT(before > 0);
      if (!value) count_failure(runtime_.gauges, value.error());
    }
    contained(runtime_, "a callback", [&] { done_(std::move(value)); });
  }

 private:
  Callback<T> done_;
  const Runtime& runtime_;
  const Failure if_dropped_;
  const bool counts_;
  const Trace trace_ = current_trace();
  std::atomic<bool> called_{false};
};

// For what an ask sets off behind it, which is not admitted as the ask was.
template <class T>
Callback<T> exactly_once(const Runtime& runtime, Callback<T> done,
                         Failure if_dropped = Failure::unavailable) {
  auto once = std::make_shared<Once<T>>(std::move(done), runtime, /*counts=*/false, if_dropped);
  return [once](Answered<T> value) { once->answer(std::move(value)); };
}

}  // namespace usher
