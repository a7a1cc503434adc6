// The time of day that the nodes of a cluster have in common: the median of their clocks. Deadlines
// are set and end by it. So whoever leads a shard next has the same time, and a hold of 15 minutes
// lasts 15 minutes, whatever one node's clock does.
//
// Nodes tell each other their own clocks; between two words steady time goes on, and what was heard
// of a node holds when it has gone. Of two clocks the one that is behind counts: a hold rather
// lasts too long than ends early. But not if it shows a time that the shop has left behind.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "actors/runtime/peers.hpp"
#include "base/clock.hpp"

namespace usher {

class CommonClock final : public Clock {
 public:
  // Microseconds since some moment; never jumps. Any thread.
  using Steady = std::function<std::int64_t()>;

  static constexpr std::int64_t word_late_us_max = 30'000'000;  // a session has ended long before

  // `own` outlives this. It is the time as long as no other is known, or not any more.
  CommonClock(const Clock& own, Steady steady_us);

  [[nodiscard]] std::int64_t now_us() const override;

  // The shop has been at that time, as its journal says. Before anybody is heard.
  void was_at(std::int64_t us) { past_us_ = us; }
  // Likewise, while it runs. Then a record may be here sooner than the word of the clock that it
  // was stamped by, so only a clock that is far behind it is wrong. By the thread of the next two.
  void has_come_to(std::int64_t us) { past_us_ = std::max(past_us_, us - word_late_us_max); }
  // What that node's own clock showed a moment ago. One thread at a time.
  void hear(NodeNumber node, std::int64_t now_us);
  void forget(NodeNumber node);  // it has left the cluster

 private:
  void look_at_all(std::int64_t steady_us);

  const Clock& own_;
  const Steady steady_us_;
  std::int64_t past_us_ = 0;
  std::vector<std::optional<std::int64_t>> ahead_of_steady_;  // by number - 1, of others
  std::atomic<std::int64_t> median_;                          // likewise, of all that are known
  std::atomic<bool> is_alone_{true};
};

// That of this machine, which goes on while it sleeps.
[[nodiscard]] std::int64_t steady_us_of_machine();

}  // namespace usher
