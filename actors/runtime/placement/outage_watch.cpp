#include "actors/runtime/placement/outage_watch.hpp"

#include <algorithm>

namespace usher {

std::vector<bool> OutageWatch::look(const std::vector<bool>& has_leader, DurationMs wait_ms,
                                    DurationMs steady_ms) {
  const bool is_any_led = std::ranges::contains(has_leader, true);
  leaderless_since_.resize(has_leader.size());
  std::vector<bool> is_down(has_leader.size());
  for (std::size_t shard = 0; shard < has_leader.size(); ++shard) {
    auto& since = leaderless_since_[shard];
    if (has_leader[shard] || !is_any_led)
      since.reset();
    else if (!since)
      since = steady_ms;
    is_down[shard] = since && steady_ms - *since >= wait_ms;
  }
  return is_down;
}

}  // namespace usher
