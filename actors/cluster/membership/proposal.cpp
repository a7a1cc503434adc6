#include "actors/cluster/membership/proposal.hpp"

#include "actors/cluster/membership/revisions.hpp"

namespace usher {

Proposal::Next Proposal::next(const Standing& cluster, const NodesSeen& seen,
                              const ClusterFacts& facts, std::int64_t now_ms) {
  const auto fail = [](Failure why, std::string text) {
    return Next{{}, std::unexpected(Refusal{why, 0, std::move(text)})};
  };
  if (sent_ && cluster.layout.proposals[seen.self - 1u] == id_) return {{}, sent_->node};
  if (sent_ && cluster.layout.revision >= sent_->standing.layout.revision) sent_.reset();
  if (now_ms >= due_ms_) {
    const std::string cause = "no quorum of shard 0, which stores the membership, answered in time";
    return sent_ ? fail(Failure::unknown,
                        cause + "; the change may or may not have been applied: retry it")
                 : fail(Failure::timed_out, cause + "; nothing has changed: retry it");
  }
  if (sent_ && now_ms < resend_at_ms_) return {};
  if (!sent_) {
    if (facts.shards.empty()) return {};  // this node is starting
    auto changed = revise(cluster, change_, seen, facts);
    if (!changed) return fail(Failure::unavailable, std::move(changed.error()));
    if (cluster.layout.revision == 0 || !facts.have_all_reported()) return {};
    // A change without effect is committed too, which proves that `cluster` was current.
    changed->standing.layout.proposals[seen.self - 1u] = id_;
    sent_ = *std::move(changed);
  }
  resend_at_ms_ = now_ms + proposal_resend_ms;
  return {sent_->standing, {}};
}

}  // namespace usher
