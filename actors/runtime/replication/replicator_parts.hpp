// What a replicator is made of. Of the replicator*.cpp files alone.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/placement/members.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "consensus/message.hpp"
#include "consensus/results.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {

struct Replicator::Group {
  struct Pending {
    LogPlace entry;
    TurnNumber turn = 0;
    std::size_t append = 0;
    Outcome answer;  // if that entry is applied; but for its place in the feed
  };
  // The last appends for one node.
  struct Sent {
    std::pair<LogIndex, LogIndex> untold;  // what the one without entries tells
    LogPlace behind;                       // what the entries of the other follow
    std::uint64_t at = 0;                  // the tick in which that one left
  };
  ReplicaId id = 0;            // of the replica here, or of the last one that was dropped
  bool has_stored_id = false;  // read_replica_id
  ShardConfig config;          // applied
  LogIndex config_index = 0;   // of the entry that set it, or a later one
  std::map<std::pair<LogIndex, Epoch>, ShardConfig> unapplied_configs;
  std::uint64_t offered_map_version = 0;      // the highest of any CopyOffer
  std::array<LogIndex, 2> applied_earlier{};  // at the last two full seconds
  NodeNumber route = 0;                       // the leader that was last put into News
  ReplicaId leader_id = 0;
  bool is_open = false;
  bool is_leader = false;  // the core says so
  bool leads = false;      // and the first entry of that lead is applied, so all before it is
  LogPlace first;          // that entry
  // The last entry that the core knows of. If the journal's is another one, somebody else has
  // appended: the shard's leader is not this one any more.
  LogPlace end;
  std::deque<Pending> pending;  // in order
  NodeNumber leader = 0;        // according to this replica
  Epoch applied_term = 0;       // of the last entry that was applied since the start
  Epoch offered_in = 0;         // the last term whose leader has offered its lead to this replica

  // Of who leads here.
  bool has_right_members = false;
  bool needs_other_leader = false;     // NextChange
  std::vector<ReplicaId> voters;       // at the last look, which ends when it has
  std::vector<ReplicaId> newcomers;    // learners that are to have a vote, until members change
  std::optional<MemberChange> wanted;  // to be proposed
  std::optional<MemberChange> change;  // that is proposed and not applied
  LogIndex changed_at = 0;             // its entry; 0: there is none yet

  bool is_out = false;         // a Ready waits for its sync
  std::uint64_t heard_in = 0;  // the turn of the core with its last Ready
  // Of others, until the next Ready has taken what it needs: entries, and a copy.
  std::map<std::pair<LogIndex, Epoch>, EntryBytes> held;
  EntryBytes copy;

  std::array<Sent, nodes_max + std::size_t{1}> sent{};  // by node
};

// A message of the core with what only this side has.
struct Replicator::Post {
  NodeNumber to = 0;
  ShardNumber shard = 0;
  consensus::MessageType type{};
  std::string message;
  std::vector<EntryBytes> entries;
  std::optional<keys::ShardTail> copy;  // it offers one, which ends so
  // Of an append without entries: where its log ends, and what is committed there.
  std::optional<std::pair<LogIndex, LogIndex>> tells;

  // Makes one append of the two. False, and nothing has changed: `next` does not go on where this
  // ends, or their entries have more bytes together.
  [[nodiscard]] bool take_in(Post& next, std::size_t bytes_max);
};

// What one sync makes durable, and what waits for it.
struct Replicator::Record {
  std::vector<EntryBytes> entries;
  std::vector<LoggedPromise> promises;  // one for each shard
  std::vector<Post> posts;
  std::vector<LogPlace> committed;
  std::vector<ShardNumber> synced;  // of whom the core is told; empty: there is no hurry
  std::shared_ptr<std::string> bytes;
  std::optional<Copies::Part> part;  // it is this, and nothing else
  bool is_again = false;             // likewise: what has waited for long

  void promise(const LoggedPromise& promise) {
    std::erase_if(promises, [&](const auto& one) { return one.shard == promise.shard; });
    promises.push_back(promise);
  }
};

// One that the core appends to a shard's log, whoever made it.
struct Replicator::NewEntry {
  LogPlace place;
  consensus::EntryKind kind = consensus::EntryKind::payload;
  bool is_copy = false;  // of the shard, in place of all entries up to it
};

// A turn of the core, what it is asked, and what it says.
struct Replicator::Step {
  struct Mail {
    ShardNumber shard = 0;
    consensus::Mail mail;
  };
  struct Read {
    ShardNumber shard = 0;
    consensus::ReadIndex read;
  };

  std::span<const Append> appends;
  Journal::Turn turn;
  TurnNumber number = 0;
  std::vector<std::size_t> places;               // of its appends in the call; empty: as they are
  std::vector<std::optional<Outcome>> outcomes;  // of its appends

  std::size_t answered = 0;          // of the turn's entries
  std::vector<ShardNumber> refused;  // whose proposals the core did not take
  std::vector<NewEntry> appended;    // to the logs, in order
  std::vector<LoggedPromise> promises;
  std::vector<LogPlace> committed;        // as soon as this is known
  std::vector<LogPlace> committed_later;  // when what is appended is durable
  std::vector<ShardNumber> synced;        // what to say then
  std::size_t by_sync = 0;                // of the entries, those that are committed by it
  std::vector<Mail> mails;
  std::vector<Read> reads;
  News news;
};

}  // namespace usher
