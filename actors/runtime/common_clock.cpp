#include "actors/runtime/common_clock.hpp"

#include <algorithm>
#include <ctime>
#include <numeric>
#include <utility>

#include "actors/runtime/roles.hpp"

namespace usher {

CommonClock::CommonClock(const Clock& own, Steady steady_us)
    : own_(own),
      steady_us_(std::move(steady_us)),
      ahead_of_steady_(nodes_max),
      median_(own_.now_us() - steady_us_()) {}

std::int64_t CommonClock::now_us() const {
  if (is_alone_.load(std::memory_order_relaxed)) return own_.now_us();
  return steady_us_() + median_.load(std::memory_order_relaxed);
}

void CommonClock::hear(NodeNumber node, std::int64_t now_us) {
  const std::int64_t steady = steady_us_();
  ahead_of_steady_[node - 1u] = now_us - steady;
  look_at_all(steady);
}

void CommonClock::forget(NodeNumber node) {
  if (std::exchange(ahead_of_steady_[node - 1u], std::nullopt)) look_at_all(steady_us_());
}

void CommonClock::look_at_all(std::int64_t steady_us) {
  std::vector<std::int64_t> known{own_.now_us() - steady_us};
  for (const auto& ahead : ahead_of_steady_)
    if (ahead) known.push_back(*ahead);
  std::sort(known.begin(), known.end());
  const std::int64_t lower = known[(known.size() - 1) / 2], upper = known[known.size() / 2];
  const bool is_lower_wrong = steady_us + lower < past_us_ && steady_us + upper >= past_us_;
  // Or that clock would be believed when it has come as far, and the time would jump back.
  if (is_lower_wrong) past_us_ = std::max(past_us_, steady_us + std::midpoint(lower, upper));
  median_.store(is_lower_wrong ? upper : lower, std::memory_order_relaxed);
  is_alone_.store(known.size() == 1, std::memory_order_relaxed);
}

std::int64_t steady_us_of_machine() {
  constexpr std::int64_t us_per_s = 1'000'000, ns_per_us = 1'000;
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return now.tv_sec * us_per_s + now.tv_nsec / ns_per_us;
}

}  // namespace usher
