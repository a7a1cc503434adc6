// Whether this node can serve, and which shards it has to do without.
#include <format>
#include <utility>

#include "actors/cluster/membership/shard_members.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "base/log/log.hpp"
#include "persistence/wal/dropped_shards.hpp"
#include "service/cluster.hpp"

namespace usher {

// Where every node holds every shard, all shards have the same quorum.
void ClusterPart::watch_outages(const Runtime& runtime) {
  if (!runtime.directory.is_placed()) return;
  std::vector<bool> has_leader;
  has_leader.reserve(runtime.leaders.size());
  for (const auto& leader : runtime.leaders) has_leader.push_back(leader != 0);
  const std::vector<bool> is_down =
      outages_.look(has_leader, runtime.options.leader_wait_ms, runtime.forwarding->steady_ms());
  ShardSet down;
  for (ShardNumber shard = 0; shard < runtime.shards.count(); ++shard) {
    runtime.lacks_leader[shard] = is_down[shard];
    if (is_down[shard]) down.push_back(shard);
  }
  const std::size_t before = std::exchange(shards_down_, down.size());
  if (down.size() > before)
    log::warn("some shards have no leader; this node serves the others",
              {{"shards", shard_ranges(down)}});
  if (down.empty() && before > 0 && shards_without_leader(runtime) == 0)
    log::info("every shard has a leader again");
}

std::optional<std::string> ClusterPart::awaits_upgrade_because() const {
  const Standing standing = links_->standing();
  return standing.phase == Phase::founded ? why_cluster_too_old(standing.version) : std::nullopt;
}

// Until its runtime starts, a node leads no shard, votes in none, and exchanges no requests. The
// links run meanwhile, and raise the version when all nodes are connected.
bool ClusterPart::may_start() {
  if (!links_->is_founded()) return false;
  const auto why = awaits_upgrade_because();
  if (why && !std::exchange(is_upgrade_wait_told_, true)) log::warn(*why);
  return !why;
}

std::optional<std::string> ClusterPart::not_ready_because(const Runtime& runtime) const {
  const std::uint64_t now = links_->cuts() + 1;
  const auto missing = shards_without_leader(runtime);
  std::ptrdiff_t down = 0;
  for (ShardNumber shard = 0; shard < runtime.shards.count(); ++shard)
    if (runtime.is_down(shard)) ++down;
  // A shard needs a quorum of its own replicas, not of all nodes.
  const bool serves_a_part =
      down > 0 && std::cmp_less(missing, runtime.leaders.size()) && !links_->is_removed();
  if (auto why = links_->not_joined_because(); why && !serves_a_part) return why;
  if (auto why = awaits_upgrade_because()) return why;
  if (const NodeNumber missed = runtime.gauges.missed_node; missed != 0 && missing > 0)
    return std::format(
        "This node can't reach {}, although its peers can, and has no leader for {} shards",
        name_of(missed), missing);
  if (runtime.gauges.is_disk_in_the_way) return "The disk of this node is slow or unresponsive";
  if (std::cmp_equal(missing, runtime.leaders.size()))
    if (const NodeNumber needed = missing_second(links_->standing(), links_->are_connected()))
      return "No shard has a leader because " + name_of(needed) +
             " is a voter and is down: restart it, or run `usher cluster force`";
  // From then on, a shard without a leader lacks one for all nodes, so taking this node from a
  // balancer would help nobody.
  if (joined_->whole.load() == now) return std::nullopt;
  if (missing > (serves_a_part ? down : 0))
    return std::format("{} shards have no leader yet", missing);
  if (!joined_->is_asked.exchange(true)) catch_up(runtime, now);
  return "This node is still catching up with its peers";
}

void ClusterPart::catch_up(const Runtime& runtime, std::uint64_t cuts) const {
  const auto then = [joined = joined_, cuts](bool has_all) {
    if (has_all) joined->whole.store(cuts);
    joined->is_asked.store(false);
  };
  ShardSet live = runtime.live_shards();
  if (live.size() == runtime.shards.count())
    return runtime.freshness.make_round(runtime.forwarding->steady_ms(), runtime.fence, then);
  std::erase_if(live, [&](ShardNumber shard) { return !runtime.directory.is_readable(shard); });
  if (live.empty()) return then(true);  // it forwards every request
  runtime.fence_shards(std::move(live), then);
}

}  // namespace usher
