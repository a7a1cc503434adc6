#include "actors/runtime/exactly_once.hpp"

namespace usher {

void count_failure(Gauges& gauges, const Refusal& refusal) {
  const auto* failure = std::get_if<Failure>(&refusal.why);
  if (!failure) return;
  gauges.asks_failed[static_cast<std::size_t>(*failure)].fetch_add(1, std::memory_order_relaxed);
  // An overload is no time for a line more for each request.
  const auto tell = *failure == Failure::unknown ? log::info : log::debug;
  tell("an actor request failed", {{"why", name_of(*failure)}});
}

void AnyOnce::settle(void* answer, const Refusal* refusal) noexcept {
  if (called_.exchange(true)) return;
  const Tracing tracing{trace_};
  if (counts_) {
    const auto before = runtime_.gauges.asks_in_flight.fetch_sub(1, std::memory_order_relaxed);
    INVARIANT(before > 0);
    if (refusal) count_failure(runtime_.gauges, *refusal);
  }
  contained(runtime_, "a callback", [&] { call(answer); });
}

void AnyOnce::refuse_if_dropped() noexcept {
  if (!called_.load(std::memory_order_relaxed)) refuse({if_dropped_, 0, {}});
}

}  // namespace usher
