// How far this node's journal may be behind what anybody was answered, for reads that can do with a
// bound on that (bounded staleness; Terry, Replicated data consistency explained through baseball,
// 2013). A read that must not be behind at all costs a round with the other nodes. Here one round
// serves all who come within a moment behind its beginning.
#pragma once

#include <atomic>
#include <functional>
#include <limits>
#include <optional>

#include "base/clock.hpp"

namespace usher {

// Answers when everything is in this node's journal that anybody was answered until it was called;
// false: that can't be said.
using Fence = std::function<void(std::function<void(bool is_fresh)>)>;

// Any thread. Times are by a steady clock. Must outlive the answers of the fence.
class Freshness {
 public:
  static constexpr DurationMs between_rounds_ms_min = 40;

  // Whether it lacks nothing that was answered `lag_ms_max` ago, or earlier. Never waits: when
  // half of that time is over it begins a round, for those who ask next.
  [[nodiscard]] bool is_within(DurationMs lag_ms_max, DurationMs now_ms, const Fence& fence) {
    DurationMs asked = asked_ms_.load();
    const bool is_due =
        now_ms - as_of_ms_.load() >= lag_ms_max / 2 && now_ms - asked >= between_rounds_ms_min;
    if (is_due && asked_ms_.compare_exchange_strong(asked, now_ms))
      make_round(now_ms, fence, [](bool) {});
    return now_ms - as_of_ms_.load() < lag_ms_max;
  }
  void make_round(DurationMs now_ms, const Fence& fence, std::function<void(bool is_fresh)> then) {
    fence([this, now_ms, then = std::move(then)](bool is_fresh) {
      // Should an older one come later, it says less.
      if (is_fresh && now_ms > doubted_ms_) as_of_ms_ = now_ms;
      then(is_fresh);
    });
  }
  // The journal has parts of a copy, which nobody may read (persistence/journal/copied_parts.hpp).
  // A round that begins from now on ends behind them. By the thread that answers the fence.
  void doubt(DurationMs now_ms) { doubted_ms_ = now_ms, as_of_ms_ = never; }
  // It lacks nothing that was answered so long ago; nullopt: no round has ended well yet.
  [[nodiscard]] std::optional<DurationMs> lag_ms(DurationMs now_ms) const {
    const DurationMs as_of = as_of_ms_.load();
    return as_of == never ? std::nullopt : std::optional{now_ms - as_of};
  }

 private:
  static constexpr DurationMs never = std::numeric_limits<DurationMs>::min() / 2;

  std::atomic<DurationMs> asked_ms_ = never;
  std::atomic<DurationMs> as_of_ms_ = never;
  DurationMs doubted_ms_ = never;
};

}  // namespace usher
