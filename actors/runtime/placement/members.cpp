#include "actors/runtime/placement/members.hpp"

#include <algorithm>

#include "base/bytes.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

using consensus::EntryKind;
using consensus::Members;

constexpr std::uint8_t no_change = 255;        // the members came as a copy
constexpr std::uint8_t has_map_version = 254;  // it precedes the kind
constexpr std::size_t fault_tolerant_voters = 3;
constexpr std::uint8_t raft_replicates = 1;
// Whoever lacks no more is given a vote.
constexpr consensus::Index lack_of_voter_max = 256;

std::string key_of(ShardNumber shard) {
  return ByteWriter{}.u16(keys::no_shard).raw("members").u16(shard).take();
}

std::string replica_id_key(ShardNumber shard) {
  return ByteWriter{}.u16(keys::no_shard).raw("replica").u16(shard).take();
}

std::string value_of(ClusterId cluster, std::uint8_t kind, ReplicaId replica,
                     const Members& members, std::uint64_t map_version) {
  ByteWriter value;
  value.u64(cluster);
  if (map_version != 0) value.u8(has_map_version).varint(map_version);
  value.u8(kind).u64(replica).varint(members.voters.size());
  for (const ReplicaId voter : members.voters) value.u64(voter);
  for (const ReplicaId learner : members.learners) value.u64(learner);
  return value.take();
}

// nullopt: of another cluster.
std::optional<MemberChange> read_value(std::string_view value, ClusterId cluster) {
  ByteReader in{value};
  if (in.u64() != cluster) return std::nullopt;
  std::uint8_t kind = in.u8();
  std::uint64_t map_version = 0;
  if (kind == has_map_version) {
    map_version = in.varint();
    kind = in.u8();
  }
  MemberChange change{static_cast<EntryKind>(kind), in.u64(), {}, map_version};
  for (auto left = in.varint(); left > 0 && in.ok(); --left)
    change.after.voters.push_back(in.u64());
  while (in.ok() && !in.rest().empty()) change.after.learners.push_back(in.u64());
  return in.done() ? std::optional{std::move(change)} : std::nullopt;
}

}  // namespace

std::string encode_change(const LogPlace& place, const keys::ShardTail& before,
                          const MemberChange& change, ClusterId cluster) {
  WriteBatch batch;
  batch.put(Family::meta, key_of(place.shard),
            value_of(cluster, static_cast<std::uint8_t>(change.kind), change.replica, change.after,
                     change.map_version));
  const std::string changes = encode_changes(batch);
  const LoggedEntry entry{.shard = place.shard,
                          .index = place.index,
                          .term = place.term,
                          .next = before.next,
                          .stamp = before.stamp,
                          .last_hash = before.last_hash,
                          .changes = changes};
  return encode_entry(entry);
}

std::optional<MemberChange> change_in(const LoggedEntry& entry, ClusterId cluster) {
  if (entry.records > 0 || entry.kind != LogKind::payload) return std::nullopt;
  const auto changes = read_entry_changes(entry.changes);
  if (changes.size() != 1 || changes[0].family != Family::meta || !changes[0].value ||
      changes[0].key != key_of(entry.shard))
    return std::nullopt;
  auto change = read_value(*changes[0].value, cluster);
  return change && consensus::is_change(change->kind) ? std::move(change) : std::nullopt;
}

std::optional<ShardConfig> config_in(const LoggedEntry& entry, ClusterId cluster) {
  for (const auto& put : read_entry_changes(entry.changes)) {
    if (put.family != Family::meta || !put.value || put.key != key_of(entry.shard)) continue;
    if (auto change = read_value(*put.value, cluster))
      return ShardConfig{std::move(change->after), change->map_version};
  }
  return std::nullopt;
}

std::expected<std::optional<ShardConfig>, StorageError> read_config(const Store& store,
                                                                    ShardNumber shard,
                                                                    ClusterId cluster) {
  const auto stored = store.get(Family::meta, key_of(shard));
  if (!stored) return std::unexpected(stored.error());
  auto change = *stored ? read_value(**stored, cluster) : std::nullopt;
  if (!change) return std::nullopt;
  return ShardConfig{std::move(change->after), change->map_version};
}

std::expected<std::optional<Members>, StorageError> read_members(const Store& store,
                                                                 ShardNumber shard,
                                                                 ClusterId cluster) {
  auto config = read_config(store, shard, cluster);
  if (!config) return std::unexpected(config.error());
  return *config ? std::optional{std::move((*config)->members)} : std::nullopt;
}

std::size_t recorded_voters(const Store& store, ShardNumber shard_count) {
  std::size_t voters = 0;
  for (ShardNumber shard = 0; shard < shard_count; ++shard) {
    const auto stored = store.get(Family::meta, key_of(shard));
    if (!stored || !*stored) continue;
    if (const auto change = read_value(**stored, ByteReader{**stored}.u64()))
      voters = std::max(voters, change->after.voters.size());
  }
  return voters;
}

void put_members(WriteBatch& batch, ShardNumber shard, const Members& members, ClusterId cluster,
                 std::uint64_t map_version) {
  batch.put(Family::meta, key_of(shard), value_of(cluster, no_change, 0, members, map_version));
}

std::expected<std::optional<ReplicaId>, StorageError> read_replica_id(const Store& store,
                                                                      ShardNumber shard,
                                                                      ClusterId cluster) {
  const auto stored = store.get(Family::meta, replica_id_key(shard));
  if (!stored) return std::unexpected(stored.error());
  if (!*stored) return std::nullopt;
  ByteReader in{**stored};
  const ClusterId owner = in.u64();
  const ReplicaId replica = in.u64();
  if (!in.done()) return std::unexpected(StorageError::corrupt);
  return owner == cluster ? std::optional{replica} : std::nullopt;
}

void put_replica_id(WriteBatch& batch, ShardNumber shard, ReplicaId replica, ClusterId cluster) {
  batch.put(Family::meta, replica_id_key(shard), ByteWriter{}.u64(cluster).u64(replica).take());
}

Replicas first_replicas(NodeNumber nodes) {
  Replicas replicas(nodes_max);
  for (NodeNumber node = 1; node <= nodes; ++node) replicas[node - 1u].id = node;
  return replicas;
}

bool is_one_more_to_wait_for(const MemberChange& change) {
  return change.kind == EntryKind::add_voter && change.after.voters.size() % 2 == 0;
}

// After a broken session raft doubts a replica until the next entry, which may never come.
bool has_caught_up(const consensus::Progress::Peer& learner, consensus::Index end) {
  const bool is_near = learner.state == raft_replicates && learner.match + lack_of_voter_max >= end;
  return learner.is_active && (is_near || learner.match == end);
}

NextChange next_change(const consensus::Progress& progress, const Replicas& wanted,
                       ReplicaId leader) {
  using Peer = consensus::Progress::Peer;
  Members members;
  consensus::Index end = 0;
  std::size_t active = 0;  // of the voters
  const auto is_active = [&](const Peer& peer) { return peer.is_active || peer.replica == leader; };
  for (const Peer& peer : progress.peers) {
    (peer.is_learner ? members.learners : members.voters).push_back(peer.replica);
    if (!peer.is_learner && is_active(peer)) ++active;
    if (peer.replica == leader) end = peer.match;
  }
  if (members.voters.empty()) return {};  // it leads no longer
  const auto changed = [&](EntryKind kind, ReplicaId replica) {
    MemberChange change{kind, replica, members};
    change.after.apply(kind, replica);
    return NextChange{std::move(change), false};
  };
  const auto wanted_of = [&](const Peer& peer) {
    const auto found = std::find_if(wanted.begin(), wanted.end(),
                                    [&](const Replica& one) { return one.id == peer.replica; });
    return found == wanted.end() ? Replica{} : *found;
  };
  const auto can_be_spared = [&](const Peer& voter) {
    const std::size_t others = active - (is_active(voter) ? 1 : 0);
    return voter.replica != leader && 2 * others > members.voters.size() - 1;
  };
  bool is_done = true, is_one_coming = false;
  for (const Peer& peer : progress.peers) {
    const Replica replica = wanted_of(peer);
    if (peer.is_learner ? replica.is_there() : replica.has_vote()) continue;
    if (peer.is_learner || (!is_active(peer) && can_be_spared(peer)))
      return changed(EntryKind::remove_member, peer.replica);
    is_done = false;
  }
  for (const Replica& replica : wanted)
    if (replica.is_there() && !members.contains(replica.id))
      return changed(EntryKind::add_learner, replica.id);
  for (const Peer& peer : progress.peers) {
    if (!peer.is_learner || !wanted_of(peer).has_vote()) continue;
    if (has_caught_up(peer, end)) return changed(EntryKind::add_voter, peer.replica);
    is_done = false;
    // Without an unreachable learner, a removal could leave too few voters to survive a failure.
    is_one_coming =
        is_one_coming || is_active(peer) || members.voters.size() == fault_tolerant_voters;
  }
  if (!is_one_coming)
    for (const Peer& peer : progress.peers)
      if (!peer.is_learner && !wanted_of(peer).has_vote() && can_be_spared(peer))
        return changed(EntryKind::remove_member, peer.replica);
  return {std::nullopt, is_done};
}

}  // namespace usher
