#include "tests/sim/placement/move_oracle.hpp"

#include <algorithm>

#include "actors/cluster/membership/revisions.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "base/bytes.hpp"
#include "persistence/key_layout.hpp"

namespace usher::sim {

MoveOracle::MoveOracle(Findings& findings, ShardNumber shard_count, NodeNumber founders)
    : findings_(findings), shards_(shard_count) {
  for (Shard& shard : shards_)
    for (ReplicaId voter = 1; voter <= founders; ++voter)
      shard.config.members.voters.push_back(voter);
}

void MoveOracle::report(const char* rule, ShardNumber shard, ReplicaId replica,
                        const char* what) const {
  findings_.report(rule, "shard " + std::to_string(shard) + " on node " +
                             std::to_string(node_of(replica)) + " " + what);
}

void MoveOracle::see_revision(const Standing& standing) {
  const PlacementMap map = placement_map_of(standing);
  if (maps_.try_emplace(map.version, map).first->second != map)
    findings_.report("metadata", "revision " + std::to_string(map.version) + " has two values");
}

void MoveOracle::observe(const Member& member) {
  const Journal& journal = *member.journal;
  auto& holdings = stores_[member.standing.store];
  holdings.resize(shards_.size());
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    Holding& holding = holdings[shard];
    if (!journal.holds(shard)) {
      if (member.node->runtime().directory.is_readable(shard))
        report("holdings", shard, member.number, "is readable, but not held");
      if (holding.applied > 0) see_dropped(shard, holding.id);
      holding = {0, 0, holding.was_dropped || holding.applied > 0};
      continue;
    }
    if (holding.id == 0) {
      const auto id = read_replica_id(*member.store, shard, member.standing.stores.front()).value();
      holding.id = id.value_or(replicas_of(member.standing)[member.number - 1u].id);
      if (id) see_opened(shard, holding);
    }
    const LogIndex applied = journal.applied_end(shard).index;
    if (applied == holding.applied) continue;
    if (holding.applied == 0 && holding.id > nodes_max)
      on_stage(MoveStage::copied, shard, member.number);
    holding.applied = applied;
    see_applied(member, shard, holding.id);
  }
}

void MoveOracle::see_opened(ShardNumber shard, const Holding& holding) {
  if (shards_[shard].dropped.contains(holding.id))
    report("reused id", shard, holding.id, "was opened under an ID that was dropped");
  if (holding.was_dropped) ++returns;
  on_stage(MoveStage::opened, shard, node_of(holding.id));
}

void MoveOracle::see_applied(const Member& member, ShardNumber shard, ReplicaId replica) {
  Shard& known = shards_[shard];
  const auto stored = read_config(*member.store, shard, member.standing.stores.front()).value();
  // Until the first change, the known configuration is the founding one.
  known.applied.try_emplace(replica, known.config.members);
  if (stored) known.applied[replica] = stored->members;
  const keys::ShardTail& end = member.journal->applied_tail(shard);
  if (end.index == known.end.index && end.last_hash != known.end.last_hash)
    report("P2", shard, replica, "has diverged");
  if (end.index <= known.end.index) return;
  known.end = end;
  if (stored && *stored != known.config) see_change(shard, *stored);
}

void MoveOracle::see_change(ShardNumber shard, const ShardConfig& next) {
  Shard& known = shards_[shard];
  const ShardConfig before = std::exchange(known.config, next);
  if (next.map_version < before.map_version)
    findings_.report("stale map", "a change of shard " + std::to_string(shard) +
                                      " follows an older map than the one before");
  const PlacementMap& map = maps_[next.map_version];
  const auto check_target = [&](ReplicaId replica, bool is_expected) {
    if (!map.is_placed()) return;
    if ((generation_of(replica, map) && map.targets[shard][node_of(replica)]) != is_expected)
      report("stale map", shard, replica, "was changed against the map that the change names");
  };
  for (const ReplicaId learner : next.members.learners) {
    if (before.members.contains(learner)) continue;
    check_target(learner, true);
    if (map.is_placed() && known.survivors.contains(learner))
      report("reused id", shard, learner, "was added under an ID that was removed");
    on_stage(MoveStage::added, shard, node_of(learner));
  }
  for (const ReplicaId learner : before.members.learners)
    if (std::ranges::contains(next.members.voters, learner))
      on_stage(MoveStage::promoted, shard, node_of(learner));
  for (const auto* replicas : {&before.members.voters, &before.members.learners})
    for (const ReplicaId replica : *replicas) {
      if (next.members.contains(replica)) continue;
      check_target(replica, false);
      known.survivors[replica] = next.members.voters;
      on_stage(MoveStage::removed, shard, node_of(replica));
    }
  voters_min = std::min(voters_min, next.members.voters.size());
  voters_max = std::max(voters_max, next.members.voters.size());
}

void MoveOracle::see_dropped(ShardNumber shard, ReplicaId replica) {
  Shard& known = shards_[shard];
  if (known.config.members.contains(replica))
    report("early drop", shard, replica, "was dropped while it was a member");
  for (const ReplicaId voter : known.survivors[replica])
    if (known.config.members.contains(voter) && known.applied[voter].contains(replica))
      report("early drop", shard, replica, "was dropped before every voter stored its removal");
  known.dropped.insert(replica);
  ++drops;
  on_stage(MoveStage::dropped, shard, node_of(replica));
}

void MoveOracle::check_holdings(const Member& member) const {
  const Journal& journal = *member.journal;
  std::set<ShardNumber> with_keys;
  for (const Family family :
       {Family::journal, Family::streams, Family::snapshots, Family::reminders})
    for (auto row = member.store->scan(family, {}); row->valid(); row->next())
      with_keys.insert(ByteReader{row->key()}.u16());
  for (auto row = member.store->scan(Family::views, {}); row->valid(); row->next())
    with_keys.insert(keys::read_row_key(row->key()).value().shard);
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    const bool is_assigned = target_of(member.standing, shard)[member.number];
    const bool is_complete = member.node->runtime().directory.is_readable(shard) &&
                             journal.applied_tail(shard).last_hash == shards_[shard].end.last_hash;
    if (is_assigned && !is_complete) report("holdings", shard, member.number, "is incomplete");
    if (!is_assigned && (with_keys.contains(shard) || journal.read_shard(shard, 0, 1)))
      report("holdings", shard, member.number, "was not deleted");
  }
}

}  // namespace usher::sim
