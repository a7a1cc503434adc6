// One operator's change on its way into the metadata log. The node that was asked computes the next
// revision and sends it to the leader of shard 0. If another revision wins, it decides again.
// Pure: the caller supplies sessions and time.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "actors/cluster/membership/node_changes.hpp"
#include "actors/cluster/membership/shard_health.hpp"
#include "actors/runtime/answers.hpp"

namespace usher {

inline constexpr DurationMs proposal_ms_max = 8'000;
inline constexpr DurationMs proposal_resend_ms = 500;

class Proposal {
 public:
  // `id` is random and not 0.
  Proposal(NodeChange change, std::uint64_t id, std::int64_t now_ms)
      : change_(std::move(change)), id_(id), due_ms_(now_ms + proposal_ms_max) {}

  [[nodiscard]] const NodeChange& change() const { return change_; }

  struct Next {
    std::optional<Standing> send;
    // The node that the change was about. Failure::unavailable is a refusal; after
    // Failure::unknown the change may still be committed.
    std::optional<Answered<NodeNumber>> outcome;
  };
  // Call it whenever `cluster` changes, and a few times a second.
  [[nodiscard]] Next next(const Standing& cluster, const NodesSeen& seen, const ClusterFacts& facts,
                          std::int64_t now_ms);

 private:
  NodeChange change_;
  std::uint64_t id_;
  std::int64_t due_ms_;
  std::int64_t resend_at_ms_ = 0;
  std::optional<Changed> sent_;  // and it can still win
};

}  // namespace usher
