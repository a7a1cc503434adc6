// The redo log: one record for each turn of the store's writer, numbered from 1. A record that is
// synced is what makes its turn durable; the families get its changes afterwards
// (write_behind.hpp), and a start applies again whatever they may have missed. Applying a record
// twice is the same as once.
//
// It is the logs of all shards in one: a record of turns has at most one entry of each shard's log,
// by its index and term, and what they change. A turn costs one key and one sync, however many
// shards it is about. The sync of a node that is alone commits the turn; else the record is a
// proposal, whose entries wait. (A record of changes that belong to no shard's log is the third
// form.)
// docs/internals/journal_format.md has the bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.hpp"
#include "persistence/checksum.hpp"
#include "persistence/store.hpp"

namespace usher {

using LogIndex = std::uint64_t;  // of an entry in its shard's log, dense, from 1; 0: none
using LogTerm = std::uint64_t;   // of the leader that appended it; the shard's epoch

// What an entry is to consensus (consensus/types.hpp has the same numbers).
enum class LogKind : std::uint8_t {
  copied = 253,   // nobody's append, and not known to the core: see LoggedEntry::since
  empty = 254,    // a leader's first
  payload = 255,  // an append of the journal
};

// One entry of one shard's log: where the shard ends with it, and what else it changes.
struct LoggedEntry {
  std::uint16_t shard = 0;
  LogKind kind = LogKind::payload;
  LogIndex index = 0;
  LogTerm term = 0;
  std::uint64_t next = 0;     // offset of the record behind its last one
  std::uint64_t records = 0;  // so many end there
  std::int64_t stamp = 0;     // of the shard's last record
  RecordHash last_hash{};     // likewise
  // Of a copy: what was applied before it. It brings the shard from there to its own index, as all
  // the entries between would have, and replaces what waits of them.
  LogIndex since = 0;
  std::string_view changes{};  // as bytes
};

// What a replica has promised about one shard's log, and up to where it knows it to be committed.
struct LoggedPromise {
  std::uint16_t shard = 0;
  LogTerm term = 0;
  std::uint64_t vote = 0;
  LogIndex commit = 0;
  bool operator==(const LoggedPromise&) const = default;
};

// What is here of a large copy before all of it is: the records up to `next`, and what follows from
// them. Nobody sees them before the copy's entry is applied. They belong behind `since`, the entry
// that was applied when the copy began; if another one is, what has come is of no use.
struct CopiedPart {
  std::uint16_t shard = 0;
  LogIndex since = 0;
  std::uint64_t next = 0;
  bool operator==(const CopiedPart&) const = default;
};

// One put or deletion. Points into the entry that it was read from.
struct RedoChange {
  Family family = Family::journal;
  std::string_view key;
  std::optional<std::string_view> value;  // nullopt: delete
};

// Where the redo log ends, and what has been applied up to there.
struct RedoEnd {
  RedoNumber number = 0;
  std::optional<NewestRecord> newest;  // nullopt: no record yet
  bool operator==(const RedoEnd&) const = default;
};

[[nodiscard]] std::string redo_key(RedoNumber number);
[[nodiscard]] std::optional<RedoNumber> read_redo_key(std::string_view key);

[[nodiscard]] std::string encode_redo(const WriteBatch& batch);
// The form of LoggedEntry::changes.
void put_change(ByteWriter& bytes, const RedoChange& change);
[[nodiscard]] std::string encode_changes(const WriteBatch& batch);
// A record of turns.
[[nodiscard]] std::string encode_turn(const std::optional<NewestRecord>& newest,
                                      const std::vector<LoggedEntry>& entries);
// One entry, as its bytes stand in a record: what replicas send each other, and keep for each
// other.
[[nodiscard]] std::string encode_entry(const LoggedEntry& entry);
// Of such bytes; of those that come from another node nullopt if they are no entry, or one whose
// changes can't be made. Points into them.
[[nodiscard]] LoggedEntry read_entry(std::string_view bytes);
[[nodiscard]] std::optional<LoggedEntry> parse_entry(std::string_view bytes);
// A record whose sync does not commit what is in it: its entries are applied when consensus says
// so, also after a start. No record is the newest in it, as what is not committed has no place in
// the feed.
[[nodiscard]] std::string encode_proposal(const std::vector<std::string_view>& entries,
                                          const std::vector<LoggedPromise>& promises);
// Entries of such records, as they were read from there: what Store::apply is given of them.
[[nodiscard]] std::string encode_committed(const std::optional<NewestRecord>& newest,
                                           const std::vector<LoggedEntry>& entries,
                                           const std::vector<LoggedPromise>& promises);
struct RedoEntry {
  std::optional<NewestRecord> newest;  // nullopt: the batch has no record
  std::vector<RedoChange> changes;     // in the order of the batch
  std::string derived;                 // what some of them point into
};
// nullopt: damaged. Points into `record`.
[[nodiscard]] std::optional<RedoEntry> decode_redo(std::string_view record);
// The parts of a record that is known to be intact: the checksum is not looked at again.
[[nodiscard]] std::optional<NewestRecord> read_redo_newest(std::string_view record);
// Appends what it changes, and gives the bytes of what is not in it as such (where the shards end,
// and the feed's entry): the changes point into both. Moving what is returned is fine.
[[nodiscard]] std::string read_redo_changes(std::string_view record,
                                            std::vector<RedoChange>& changes);
// Nothing, if it is of no shard's log.
[[nodiscard]] std::vector<LoggedEntry> read_logged_entries(std::string_view record);
[[nodiscard]] std::vector<LoggedPromise> read_logged_promises(std::string_view record);
// Its sync does not commit what is in it.
[[nodiscard]] bool is_proposal(std::string_view record);
// Of a record that brings a part of a copy: that is the first that it changes.
[[nodiscard]] std::optional<CopiedPart> copied_part_in(std::string_view record);
// Either of them: what it brings depends on what is committed, or applied.
[[nodiscard]] bool is_conditional(std::string_view record);
// The changes of one entry (LoggedEntry::changes).
[[nodiscard]] std::vector<RedoChange> read_entry_changes(std::string_view changes);

// The value behind redo_key(0): up to where the families have everything.
[[nodiscard]] std::string encode_redo_end(const RedoEnd& end);
[[nodiscard]] std::optional<RedoEnd> decode_redo_end(std::string_view value);

// Sorted by family and key; of several changes of one key only the last stays.
void keep_newest(std::vector<RedoChange>& changes);

}  // namespace usher
