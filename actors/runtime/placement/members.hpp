// Who the members of a shard's log are, and how that changes: one after the other, until they are
// the replicas that the nodes have now, each with what its node is there for. A change is an entry
// of the log without records, which puts who the members are from then on beside where the shard
// ends. So it is durable, applied, copied and found by a start as any other entry.
//
// A node whose disk was lost comes back with a new one, and its replicas with it: what the former
// ones had promised is on no disk any more, and nobody must take the new ones for them. So a
// replica's id is never used again. It is drawn at random, but for its last bits, which are the
// node's number.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/runtime/placement/witnesses.hpp"
#include "actors/runtime/roles.hpp"
#include "consensus/results.hpp"
#include "consensus/types.hpp"
#include "persistence/journal.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {

inline constexpr unsigned node_bits = 16;  // of a replica's id

[[nodiscard]] constexpr NodeNumber node_of(ReplicaId replica) {
  return static_cast<NodeNumber>(replica);
}
// `drawn`: for the node's disk.
[[nodiscard]] constexpr ReplicaId replica_of(NodeNumber node, std::uint64_t drawn) {
  return drawn >> node_bits << node_bits | node;
}

// What a node has of every shard.
struct Replica {
  ReplicaId id = 0;  // 0: there is no such node
  Role role = Role::member;
  [[nodiscard]] bool is_there() const { return id != 0 && role != Role::gone; }
  [[nodiscard]] bool has_vote() const { return id != 0 && usher::has_vote(role); }
  [[nodiscard]] bool has_leads() const { return id != 0 && role == Role::member; }
  bool operator==(const Replica&) const = default;
};
using Replicas = std::vector<Replica>;  // by the node's number - 1
// Those that a cluster was founded with.
[[nodiscard]] Replicas first_replicas(NodeNumber nodes);

struct MemberChange {
  consensus::EntryKind kind = consensus::EntryKind::add_voter;
  ReplicaId replica = 0;
  consensus::Members after;
  std::uint64_t map_version = 0;  // ShardConfig
  bool operator==(const MemberChange&) const = default;
};

struct ShardConfig {
  consensus::Members members;
  // Of the placement map that the last change followed; 0: that map had no targets. A leader with
  // an older map changes nothing.
  std::uint64_t map_version = 0;
  bool operator==(const ShardConfig&) const = default;
};

// Tells clusters apart: what a backup has of another one's members says nothing.
using ClusterId = std::uint64_t;

// As an entry's bytes (persistence/wal/redo.hpp). `before`: where the shard ended.
[[nodiscard]] std::string encode_change(const LogPlace& place, const keys::ShardTail& before,
                                        const MemberChange& change, ClusterId cluster);
// nullopt: the entry is none.
[[nodiscard]] std::optional<MemberChange> change_in(const LoggedEntry& entry, ClusterId cluster);

// What a change or a snapshot sets; nullopt for other entries.
[[nodiscard]] std::optional<ShardConfig> config_in(const LoggedEntry& entry, ClusterId cluster);

// Of what is applied. nullopt: they have not changed since the cluster was founded.
[[nodiscard]] std::expected<std::optional<consensus::Members>, StorageError> read_members(
    const Store& store, ShardNumber shard, ClusterId cluster);
[[nodiscard]] std::expected<std::optional<ShardConfig>, StorageError> read_config(
    const Store& store, ShardNumber shard, ClusterId cluster);
// The largest voter count that any shard has recorded, in whichever cluster wrote the store.
[[nodiscard]] std::size_t recorded_voters(const Store& store, ShardNumber shard_count);
// As part of a copy, which is of them, too.
void put_members(WriteBatch& batch, ShardNumber shard, const consensus::Members& members,
                 ClusterId cluster, std::uint64_t map_version = 0);

// The ID of this store's replica of the shard. It stays after a drop, as the tombstone. nullopt:
// the replica has the store's ID.
[[nodiscard]] std::expected<std::optional<ReplicaId>, StorageError> read_replica_id(
    const Store& store, ShardNumber shard, ClusterId cluster);
void put_replica_id(WriteBatch& batch, ShardNumber shard, ReplicaId replica, ClusterId cluster);

// What has to be changed next, as the shard's leader sees it, so that the members are `wanted`: who
// is dead goes first, as nothing that counts depends on it; who is new gets a vote when it has
// nearly everything; and who is alive loses its vote behind that. Nobody loses it if too few of the
// others were there. nullopt: nothing, or not yet.
struct NextChange {
  std::optional<MemberChange> change;
  bool is_done = false;             // they are
  bool needs_other_leader = false;  // the leader is the next to be removed
};
// Whether a learner is close enough to the end of the leader's log to be promoted.
[[nodiscard]] bool has_caught_up(const consensus::Progress::Peer& learner, consensus::Index end);
// A vote that makes the majority larger: one node more that every write waits for. That should not
// be one that is busy with copies.
[[nodiscard]] bool is_one_more_to_wait_for(const MemberChange& change);
[[nodiscard]] NextChange next_change(const consensus::Progress& progress, const Replicas& wanted,
                                     ReplicaId leader);

}  // namespace usher
