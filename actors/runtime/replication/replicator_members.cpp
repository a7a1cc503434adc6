// A replicator among others: who they are, and how a shard's members come to be those that there
// are.
#include <algorithm>
#include <utility>

#include "actors/runtime/replication/replicator_parts.hpp"
#include "base/invariant.hpp"
#include "consensus/operations.hpp"

namespace usher {

// In ticks: how often a leader looks whether its shard has the right members, until it has.
constexpr std::uint64_t members_interval = 10;
constexpr std::uint64_t show_interval = 20;

void Replicator::know(Replicas replicas) {
  replicas.resize(nodes_max);
  if (replicas == replicas_) return;
  replicas_ = std::move(replicas);
  std::vector<ReplicaId> ids;
  std::vector<NodeNumber> leading;
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    const Replica& replica = replicas_[node - 1u];
    ids.push_back(replica.is_there() ? replica.id : 0);
    if (replica.has_leads()) leading.push_back(node);
  }
  if (leading.empty()) leading.push_back(options_.self);
  homes_.know(std::move(leading));
  witnesses_.know(ids);
  reconsider_members();
  is_directory_due_ = true;
}

// The map first, so that the nodes are at least as new as the map that reports name.
void Replicator::ask_about_members() {
  read_map();
  if (stores_.replicas) know(stores_.replicas());
}

void Replicator::reconsider_members() {
  for (Group& group : groups_) {
    group.has_right_members = group.needs_other_leader = false;
    group.wanted.reset();
  }
}

bool Replicator::is_last() const {
  return is_in_cluster() &&
         std::none_of(replicas_.begin(), replicas_.end(), [&](const Replica& replica) {
           return replica.has_vote() && replica.id != own_;
         });
}

void Replicator::tick_members() {
  if (ticks_ % members_interval == 0) ask_about_members();
  if (ticks_ % show_interval == 0) show_members();
  if (ticks_ % members_interval == 0) are_members_asked_for_ = true;
  are_members_due_ = true;
}

bool Replicator::has_members_due() const {
  if (are_holdings_due_ && !is_syncing()) return true;
  if (!are_members_due_ || is_syncing()) return false;
  return std::any_of(groups_.begin(), groups_.end(), [&](const Group& group) {
    return group.leads && !group.change &&
           (group.wanted || (!group.has_right_members && are_members_asked_for_));
  });
}

// Nothing else is under way in these shards, so the change is the next entry.
void Replicator::look_after_members() {
  if (!has_members_due()) return;
  // Who was told to leave in the last half second must not be given a vote.
  ask_about_members();
  are_members_due_ = false;
  const bool is_asked_for = std::exchange(are_members_asked_for_, false);
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    Group& group = groups_[shard];
    if (group.change || !leads(shard)) continue;
    if (group.wanted) {
      group.change = std::exchange(group.wanted, std::nullopt);
      operations_->change(shard, group.change->kind, group.change->replica);
      changes_asked_.push_back(shard);
    } else if (!group.has_right_members && is_asked_for) {
      operations_->tell_progress(shard);
    }
  }
}

void Replicator::show_members() {
  NodeFigures figures;
  figures.votes.resize(replicas_.size());
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    const Group& group = groups_[shard];
    figures.applied += journal_.applied_end(shard).index;
    if (!group.leads) continue;
    if (map_.is_placed()) {
      for (const ReplicaId voter : group.config.members.voters)
        if (member_at(shard, node_of(voter)) == voter) ++figures.votes[node_of(voter) - 1u];
      continue;
    }
    for (std::size_t i = 0; i < replicas_.size(); ++i) {
      const auto& voters = group.voters;
      const bool has_vote = group.has_right_members ? replicas_[i].has_vote()
                                                    : std::find(voters.begin(), voters.end(),
                                                                replicas_[i].id) != voters.end();
      if (has_vote) ++figures.votes[i];
    }
  }
  witnesses_.show(std::move(figures));
  if (stores_.show) stores_.show(witnesses_);
}

void Replicator::consider_members(const consensus::Progress& progress) {
  Group& group = groups_[progress.group];
  if (group.has_right_members || group.change || !group.leads) return;
  group.voters.clear();
  group.newcomers.clear();
  for (const auto& peer : progress.peers) {
    const auto wanted = std::ranges::find(replicas_, store_of(peer.replica), &Replica::id);
    if (!peer.is_learner)
      group.voters.push_back(peer.replica);
    else if (wanted != replicas_.end() && wanted->has_vote())
      group.newcomers.push_back(peer.replica);
  }
  // An older map could undo a move, and add a replica under an ID that was dropped.
  if (map_.version < group.config.map_version) return;
  auto next = map_.is_placed() ? next_move(progress, map_, group.id, reports_.down())
                               : next_change(progress, replicas_, group.id);
  group.needs_other_leader = next.needs_other_leader;
  group.wanted = std::move(next.change);
  group.has_right_members = next.is_done;
}

// When all shards that lack members were looked at.
void Replicator::hold_votes() {
  const auto behind = std::exchange(behind_, {});
  if (behind.empty() || map_.is_placed()) return;  // a move adds a voter only for a moment
  for (Group& group : groups_)
    if (group.wanted && is_one_more_to_wait_for(*group.wanted) &&
        behind.contains(group.wanted->replica))
      group.wanted.reset();
}

// Whether the answer is to a change: these were asked for before all else of the turn.
bool Replicator::took_change(const consensus::Answer& answer) {
  if (changes_asked_.empty()) return false;
  INVARIANT(changes_asked_.front() == answer.group);
  changes_asked_.erase(changes_asked_.begin());
  if (!answer.taken) groups_[answer.group].change.reset();
  return true;
}

EntryBytes Replicator::change_at(const LogPlace& place, const keys::ShardTail& before) {
  Group& group = groups_[place.shard];
  INVARIANT(group.change.has_value());
  group.changed_at = place.index;
  return std::make_shared<const std::string>(
      encode_change(place, before, *group.change, stores_.cluster));
}

void Replicator::forget_changes(Group& group) {
  group.has_right_members = group.needs_other_leader = false;
  group.newcomers.clear();
  group.wanted.reset();
  group.change.reset();
  group.changed_at = 0;
}

void Replicator::note_change(const LogPlace& applied) {
  Group& group = groups_[applied.shard];
  if (group.changed_at == 0 || applied.index < group.changed_at) return;
  group.newcomers.clear();  // writes may wait for one of them from now on
  if (map_.is_placed()) are_members_asked_for_ = true;  // keeps the even-sized quorum brief
  group.change.reset();
  group.changed_at = 0;
}

void Replicator::note_config(const LoggedEntry& entry) {
  if (auto config = config_in(entry, stores_.cluster))
    groups_[entry.shard].unapplied_configs[{entry.index, entry.term}] = *std::move(config);
}

void Replicator::apply_config(const LogPlace& applied) {
  Group& group = groups_[applied.shard];
  auto& configs = group.unapplied_configs;
  if (configs.empty()) return;
  if (const auto found = configs.find({applied.index, applied.term}); found != configs.end()) {
    group.config = std::move(found->second);
    group.config_index = applied.index;
    is_report_due_ = is_directory_due_ = true;
  }
  configs.erase(configs.begin(), configs.lower_bound({applied.index + 1, 0}));
}

}  // namespace usher
