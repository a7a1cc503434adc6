// `usher cluster force` on the running node; forcing.hpp has the rest.
#include <algorithm>
#include <format>

#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "actors/cluster/membership/small_file.hpp"
#include "actors/cluster/membership/zones.hpp"
#include "base/json_writer.hpp"
#include "base/log/log.hpp"
#include "http/front/json.hpp"
#include "service/cluster.hpp"
#include "service/cluster/collected_store.hpp"
#include "service/cluster/salvage.hpp"

namespace usher {
namespace {

// Twice the longest pause between two dials: whoever runs, and can be reached, was by then.
constexpr std::int64_t alone_seconds_min = 10;

std::string what_may_be_lost(NodeNumber self, const Journal& journal) {
  const std::string newest = ", the newest from " + http::iso_time(journal.newest_stamp() / 1'000);
  return std::format(
      "{} has {} records{}. Any later writes that other nodes acknowledged will be lost",
      name_of(self), journal.feed_end(), journal.feed_end() > 0 ? newest : "");
}

}  // namespace

std::optional<std::string> ClusterPart::why_not_force(const Runtime& runtime) const {
  const Standing standing = links_->standing();
  const std::vector<bool> are_there = links_->are_connected();
  if (standing.phase != Phase::founded) return "the cluster is not bootstrapped yet";
  if (is_majority(standing, are_there) && shards_without_leader(runtime) == 0)
    return "the cluster has a quorum, so force is not needed: remove or replace the missing nodes";
  if (const NodeNumber other = node_with_quorum(standing, links_->views());
      other != 0 && other != self_ && !is_majority(standing, are_there))
    return name_of(other) + " still reaches a quorum: repair this node's links instead";
  if (auto why = awaits_upgrade_because()) return why;
  if (steady_us_of_machine() - had_majority_us_ < alone_seconds_min * 1'000'000)
    return std::format(
        "the other nodes may reconnect: retry when they have been unreachable for {} seconds",
        alone_seconds_min);
  if (needs_collecting(runtime)) return std::nullopt;  // it takes the others' data too
  const std::lock_guard lock{mutex_};
  if (shown_.empty()) return "this node is still starting: retry shortly";
  for (NodeNumber node = 1; node <= shown_.size(); ++node)
    if (are_there[node - 1u] && shown_[node - 1u].applied > shown_[self_ - 1u].applied)
      return name_of(node) + " is connected and has more data: force that node instead";
  return std::nullopt;
}

std::expected<std::string, std::string> ClusterPart::force_bootstrap(std::string loss,
                                                                     bool accepts_loss) {
  if (const NodeNumber caller = links_->missed_by())
    return std::unexpected(name_of(caller) +
                           " of the previous cluster has contacted this node: stop all previous "
                           "nodes and restart this one first");
  if (!accepts_loss)
    return std::unexpected(loss +
                           ". If all other nodes of the previous cluster are permanently stopped, "
                           "confirm with --accept-loss");
  log::warn("an operator allowed a smaller cluster to bootstrap from this data", {{"loss", loss}});
  links_->allow_bootstrap();
  return loss;
}

std::expected<std::string, std::string> ClusterPart::force(const Runtime& runtime,
                                                           bool accepts_loss) {
  const std::lock_guard lock{forcing_};
  std::string loss = what_may_be_lost(self_, runtime.journal);
  if (is_forced_) return loss;
  if (links_->is_bootstrap_held()) return force_bootstrap(loss, accepts_loss);
  if (auto why = why_not_force(runtime)) return std::unexpected(*std::move(why));
  std::optional<SalvagePlan> plan;
  if (needs_collecting(runtime)) {
    auto planned = plan_salvage(runtime, backups_);
    if (!planned) return std::unexpected(std::move(planned.error()));
    plan = *std::move(planned);
    loss = plan->loss;
  }
  if (!accepts_loss)
    return std::unexpected(loss +
                           ". If those nodes are still running, two clusters will sell the same "
                           "tickets. If they are permanently gone, confirm with --accept-loss");
  // The next start would take the leftover of an interrupted attempt for the result of this one.
  std::error_code failed;
  std::filesystem::remove_all(salvaged_store(data_), failed);
  if (failed) return std::unexpected("can't delete " + salvaged_store(data_).string());
  if (plan)
    if (const auto salvaged = salvage(runtime, *plan, data_); !salvaged)
      return std::unexpected("nothing was forced: " + salvaged.error());
  const Membership alone{name_, self_, forced(links_->standing(), self_, new_store_id)};
  if (auto kept = write_membership(data_, alone, Belonging::forced); !kept) {
    // It may be there all the same, and the next start would obey it, whenever that is.
    const auto note = membership_file(data_, Belonging::forced);
    (void)remove_file(note);
    if (std::error_code unknown; !std::filesystem::exists(note, unknown) && !unknown)
      return std::unexpected(std::move(kept.error()));
  }
  log::warn("an operator forced this node to continue without its peers", {{"loss", loss}});
  is_forced_ = true;
  return loss;
}

}  // namespace usher
