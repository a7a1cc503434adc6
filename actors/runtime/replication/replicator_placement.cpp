// Partial replication: leader reports, routing, and opening and dropping this node's replicas.
// docs/internals/replication.md describes a move.
#include <algorithm>
#include <utility>

#include "actors/runtime/replication/replicator_parts.hpp"
#include "base/invariant.hpp"
#include "consensus/operations.hpp"

namespace usher {

// In ticks. Each batch of drops or new replicas blocks the journal for a sync or two.
constexpr std::uint64_t holdings_interval = 10;

// ---- the map and the local replicas

std::expected<void, StorageError> Replicator::load_replicas() {
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    Group& group = groups_[shard];
    const auto id = read_replica_id(journal_.store(), shard, stores_.cluster);
    if (!id) return std::unexpected(id.error());
    group.has_stored_id = id->has_value();
    group.id = id->value_or(own_);
    if (!journal_.holds(shard)) continue;
    auto config = read_config(journal_.store(), shard, stores_.cluster);
    if (!config) return std::unexpected(config.error());
    if (*config) group.config = **std::move(config);
  }
  return {};
}

void Replicator::read_map() {
  if (!stores_.placement) return;
  PlacementMap map = stores_.placement();
  if (map.version <= map_.version) return;
  INVARIANT(map.is_placed() ? map.targets.size() == groups_.size() : !map_.is_placed());
  map_ = std::move(map);
  map_.nodes.resize(nodes_max);
  homes_.place(map_.targets);
  reconsider_members();
  is_report_due_ = is_directory_due_ = true;
}

ReplicaId Replicator::member_at(ShardNumber shard, NodeNumber node) const {
  const ShardConfig& config = groups_[shard].config;
  if (!map_.is_placed() && config.map_version == 0) return replica_at(node);
  return member_on_store(config.members, replica_at(node), config.map_version);
}

ReplicaId Replicator::store_of(ReplicaId replica) const {
  const NodeNumber node = node_of(replica);
  const bool is_known =
      node > 0 && node <= nodes_max && is_on_store(replica, replica_at(node), map_.version);
  return is_known ? replica_at(node) : replica;
}

// Map versions never fall within a log, so a configuration of a later version than a replica's
// generation follows its addition. The answer therefore stays true however old the report is.
bool Replicator::is_reported_removed(ShardNumber shard) const {
  const ShardConfig& config = reports_.of(shard).config;
  const ReplicaId id = groups_[shard].id;
  return config.map_version > generation_in(own_, id) && !config.members.contains(id);
}

// A learner that is about to be promoted may still be far behind, and would hold up every fence.
bool Replicator::serves(ShardNumber shard) const {
  if (!journal_.holds(shard)) return false;
  if (!map_.is_placed()) return true;
  const Group& group = groups_[shard];
  if (is_reported_removed(shard)) return false;
  if (replicas_[options_.self - 1u].role == Role::learner)
    return group.config.members.contains(group.id);
  return std::ranges::contains(group.config.members.voters, group.id);
}

// ---- reports

void Replicator::tick_placement() {
  if (map_.version == 0) return;
  reports_.tick();
  if (ticks_ % holdings_interval == 0) {
    is_report_due_ = true;
    are_holdings_due_ = map_.is_placed() && is_open();
  }
  if (ticks_ % options_.home_interval != 0) return;
  last_report_.reset();
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    auto& earlier = groups_[shard].applied_earlier;
    earlier = {earlier[1], journal_.applied_end(shard).index};
  }
}

// A replica syncs the commit of a membership change before it applies it.
ShardReport Replicator::report_on(ShardNumber shard) const {
  const Group& group = groups_[shard];
  const consensus::Members& members = group.config.members;
  const auto has_applied = [&](ReplicaId replica, LogIndex index) {
    const NodeNumber node = node_of(replica);
    return replica == group.id ||
           (replica == member_at(shard, node) && applied_at_[node].ends[shard] >= index);
  };
  ShardReport report{shard, group.first.term, group.config, map_.version, {}};
  for (const auto* replicas : {&members.voters, &members.learners})
    for (const ReplicaId replica : *replicas)
      if ((replica == group.id || reports_.is_connected(node_of(replica))) &&
          has_applied(replica, std::max<LogIndex>(group.applied_earlier[0], 1)))
        report.current.set(node_of(replica));
  if (group.change) return report;
  const auto has_stored = [&](ReplicaId voter) { return has_applied(voter, group.config_index); };
  report.is_confirmed = std::ranges::all_of(members.voters, has_stored);
  // A voter elects by the configuration that it has applied. Until it has the last change, the loss
  // of this leader could leave it without a quorum, so the move is not finished.
  const bool is_known = std::ranges::all_of(members.voters, [&](ReplicaId voter) {
    return has_stored(voter) || !reports_.is_connected(node_of(voter));
  });
  report.is_on_target =
      is_known &&
      is_on_target(members, map_.is_placed() ? target_replicas(map_, shard, members) : replicas_);
  return report;
}

void Replicator::send_report(News& news) {
  LeaderReport report;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    if (journal_.holds(shard) || journal_.is_purging(shard)) ++report.stored;
    if (groups_[shard].leads) report.shards.push_back(report_on(shard));
  }
  if (report == last_report_) return;
  tell_all(report, news);
  reports_.hear(options_.self, report);
  last_report_ = std::move(report);
}

void Replicator::look_after_placement(News& news) {
  if (map_.version == 0) return;
  if (is_open() && std::exchange(is_report_due_, false)) send_report(news);
  if (reports_.take_change() || is_directory_due_) update_directory(news);
  for (const ShardNumber shard : rounds_.take_covered()) directory_.set_readable(shard, true);
}

void Replicator::update_directory(News& news) {
  is_directory_due_ = false;
  ShardDirectory::View view = reports_.view(replicas_, map_.targets);
  neighbours_.reset();
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard)
    if (journal_.holds(shard))
      neighbours_ |= view.shards[shard].voters | view.shards[shard].learners;
  directory_.publish(std::move(view));  // first: an unreadable shard needs its holders
  if (!map_.is_placed()) return;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    const bool is_served = serves(shard);
    if (!is_served) directory_.set_readable(shard, false);
    rounds_.cover(shard, is_served);
    route(shard, news);
  }
}

// A replica that is new or removed does not follow its group's elections.
void Replicator::route(ShardNumber shard, News& news) {
  Group& group = groups_[shard];
  NodeNumber leader = group.leader;
  if (map_.is_placed() && !group.leads && !serves(shard))
    leader = reports_.leader_of(shard) == options_.self ? NodeNumber{0} : reports_.leader_of(shard);
  if (std::exchange(group.route, leader) == leader) return;
  std::erase_if(news.leaders, [shard](const Leader& told) { return told.shard == shard; });
  news.leaders.push_back({shard, leader});
  rounds_.route(shard, leader);
}

// ---- dropping and opening replicas

// A new store begins with an empty replica of every shard. Unless it is a founder's, that replica
// has promised nothing until a leader has contacted it.
bool Replicator::is_unused(ShardNumber shard) const {
  return !groups_[shard].has_stored_id && own_ > options_.nodes &&
         journal_.log_end(shard).index == 0 && journal_.promise(shard).term == 0;
}

bool Replicator::may_drop(ShardNumber shard) const {
  const Group& group = groups_[shard];
  if (!group.is_open || group.is_out || group.is_leader) return false;
  return is_unused(shard) || (is_reported_removed(shard) && reports_.of(shard).is_confirmed);
}

// The ID under which this node should open the shard; 0: it should not.
ReplicaId Replicator::invitation_to(ShardNumber shard) const {
  if (journal_.holds(shard)) return 0;
  const ReplicaId id = member_on_store(reports_.of(shard).config.members, own_, map_.version);
  if (id == 0 || journal_.is_purging(shard)) return 0;
  const Group& group = groups_[shard];
  return !group.has_stored_id || generation_in(own_, id) > generation_in(own_, group.id) ? id : 0;
}

void Replicator::update_holdings(News& news) {
  if (is_syncing() || !std::exchange(are_holdings_due_, false)) return;
  if (!witnesses_.objection().empty()) return;
  if (!drop_replicas(news) || !host_replicas()) lose_all(news);
}

bool Replicator::drop_replicas(News& news) {
  ShardSet shards;
  WriteBatch tombstones;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    if (!may_drop(shard)) continue;
    if (shards.empty()) update_directory(news);  // readers leave before the data does
    shards.push_back(shard);
    const bool was_used = !is_unused(shard);
    close_group(shard, news);
    groups_[shard].has_stored_id = was_used;
    if (was_used) put_replica_id(tombstones, shard, groups_[shard].id, stores_.cluster);
  }
  return shards.empty() || journal_.drop_shards(shards, std::move(tombstones)).has_value();
}

void Replicator::close_group(ShardNumber shard, News& news) {
  Group& group = groups_[shard];
  operations_->drop(shard);
  for (const Group::Pending& one : group.pending)
    news.resolved.push_back({one.turn, one.append, std::unexpected(StorageError::undecided)});
  waiting_ -= group.pending.size();
  std::erase_if(next_->promises, [shard](const auto& one) { return one.shard == shard; });
  kept_.begin(shard, {});
  copies_.forget(shard);
  Group closed;
  closed.id = group.id;
  closed.route = group.route;
  closed.config = founding_config();
  group = std::move(closed);
  --open_;
  is_report_due_ = is_directory_due_ = true;
}

bool Replicator::host_replicas() {
  ShardSet shards;
  WriteBatch ids;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    const ReplicaId id = invitation_to(shard);
    if (id == 0) continue;
    shards.push_back(shard);
    groups_[shard].id = id;
    groups_[shard].has_stored_id = true;
    put_replica_id(ids, shard, id, stores_.cluster);
  }
  if (shards.empty()) return true;
  if (!journal_.host_shards(shards, std::move(ids))) return false;
  for (const ShardNumber shard : shards) open(shard);
  is_report_due_ = is_directory_due_ = true;
  return true;
}

}  // namespace usher
