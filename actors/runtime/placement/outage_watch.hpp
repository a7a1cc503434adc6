// Tells an outage of some shards from an election, so that the others can be served without them.
#pragma once

#include <optional>
#include <vector>

#include "base/clock.hpp"

namespace usher {

// Pure. One thread.
class OutageWatch {
 public:
  // By shard: whether it has had no leader for `wait_ms`. Only the time in which some other shard
  // had a leader counts, because a cluster that starts, or has lost every quorum, is not degraded.
  [[nodiscard]] std::vector<bool> look(const std::vector<bool>& has_leader, DurationMs wait_ms,
                                       DurationMs steady_ms);

 private:
  std::vector<std::optional<DurationMs>> leaderless_since_;
};

}  // namespace usher
