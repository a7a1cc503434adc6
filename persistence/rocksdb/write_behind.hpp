// The families behind the redo log: collects entries that are durable already and writes what they
// change to the families, sorted, many entries at once. An insert into a large memtable is a walk
// through cold memory; of a sorted run each walk starts where the last one ended, and what changes
// twice is written once.
//
// The families and the redo log are flushed together (atomic_flush), and the batch that changes the
// families also deletes the entries from the redo log. So after a crash an entry is either in the
// redo log or in the families, whatever had been flushed. (ARIES' redo, without pages.) Changes are
// written in small parts, so that a commit never waits long for RocksDB's write queue; the part
// that deletes the entries is the last, and has where shards end and the feed in it.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <unordered_map>
#include <utility>
#include <vector>

#include "persistence/rocksdb/key_filter.hpp"
#include "persistence/rocksdb/rocksdb_database.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "persistence/wal/redo.hpp"
#include "persistence/wal/redo_overlay.hpp"

namespace rocksdb {
class Status;
class WriteBatch;
}  // namespace rocksdb

namespace usher {

// Which keys of one family wait; they must outlive it. Put in order when somebody asks: on most
// nodes nobody does.
class WaitingKeys {
 public:
  void add(std::string_view key) { newest_.push_back(key); }
  // Of a range that has an upper end.
  [[nodiscard]] bool has_any_in(const KeyRange& range);
  void clear();

 private:
  std::vector<std::string_view> newest_;
  std::set<std::string_view> in_order_;
};

// Likewise, snapshots: a node that leads nothing hardly ever asks.
class WaitingSnapshots {
 public:
  using Value = std::optional<std::string_view>;  // nullopt: a deletion
  void add(std::string_view key, Value value) { newest_.emplace_back(key, value); }
  // The last that was added; null: none was.
  [[nodiscard]] const Value* find(std::string_view key);
  void clear();

 private:
  std::vector<std::pair<std::string_view, Value>> newest_;
  std::unordered_map<std::string_view, Value> by_key_;
};

class WriteBehind {
 public:
  // `end`: what the families have; the next entry is the one behind it. The database must outlive
  // this. A write that fails is told to its first_failure; nothing is written after that.
  WriteBehind(RocksdbDatabase& database, const RedoEnd& end, const WriteBehindOptions& options);
  ~WriteBehind();  // writes what waits
  WriteBehind(const WriteBehind&) = delete;
  WriteBehind& operator=(const WriteBehind&) = delete;

  // Takes entries of the log, which must be durable and intact; with them, nothing of the records
  // up to `done` is left. One thread at a time; waits only when too much waits to be written.
  // (noexcept, here and below: without memory the process ends, and the redo log has everything.)
  void add(std::string entries, RedoNumber done) noexcept;

  // What a start has added is in memory and in the log. It is flushed when the node has begun:
  // should it be killed again and again, each start would have more to do than the one before.
  void flush_soon();

  // Called after an erasing record and its marker (eraser.hpp) have reached the families.
  void on_erasure(std::function<void()> notify);

  // What the families are to a reader.
  struct Standstill {
    std::unique_lock<std::mutex> lock;  // while it is held nothing is written to the families
    std::shared_ptr<const RedoOverlay> overlay;      // what they will never have; null: nothing
    std::optional<SnapshotCache::Mark> cached = {};  // when the cache agreed with the families
  };
  // Returns when everything that was added before the call is in the families. When writing has
  // failed that will never be, and the overlay has the rest. Take a snapshot or make an iterator
  // under the lock: without it one may see a part of a batch. Any thread.
  [[nodiscard]] Standstill catch_up() noexcept;
  // The same for a reader of this key alone (or, of streams, of its stream): there is rarely
  // anything to wait for, and the lock is not held: a key, and a stream's entries, change in one
  // piece.
  [[nodiscard]] Standstill catch_up_with(Family family, std::string_view key) noexcept;

  // Snapshots can be read while they wait: an order is looked at as soon as it is born.
  static bool is_at_hand(Family family) { return family == Family::snapshots; }
  // The newest one that waits (nullopt in it: a deletion); nullopt: the database has it. Any
  // thread; waits for nothing.
  [[nodiscard]] std::optional<std::optional<std::string>> find_waiting_snapshot(
      std::string_view key) const;

  // Whether reading it would have to wait for something. Any thread.
  [[nodiscard]] bool may_change(Family family, std::string_view key) const;
  [[nodiscard]] bool anything_waits() const;

  // For a reader of a few rows or records among many that change, who need not have those written
  // first. If none that waits is in the range, which has an upper end, this gives generation(). An
  // iterator that is made before that has become another one has the range as it is now: whatever
  // comes meanwhile is of the next generation. Any thread; waits for nothing.
  [[nodiscard]] std::optional<std::uint64_t> generation_without(Family family,
                                                                const KeyRange& range) const;
  // How often writing has begun.
  [[nodiscard]] std::uint64_t generation() const;

  // Changes that wait. Any thread.
  [[nodiscard]] std::size_t waiting() const;

 private:
  struct Generation {
    std::vector<std::string> entries;
    std::vector<std::string> derived;  // from them (read_redo_changes)
    // These two point into those two: into memory that stays where it is when a string is moved,
    // as no entry is so short that it would be in the string itself.
    std::vector<RedoChange> changes;
    WaitingSnapshots snapshots;
    std::size_t changes_waiting = 0;  // that were added; `changes` itself is being sorted sometimes
    std::size_t bytes = 0;
    RedoEnd end;
    KeyFilter filter;
    WaitingKeys rows, records;
    WaitingKeys* keys_of(Family family);  // null: they are not kept
    void add(std::string entry, RedoNumber done);
    void clear();
  };

  bool write(Generation& generation);
  void write_part(rocksdb::WriteBatch& batch, rocksdb::Status& status);
  std::shared_ptr<const RedoOverlay> give_up();
  void write_periodically(const std::stop_token& stop);

  RocksdbDatabase& database_;
  const WriteBehindOptions options_;

  std::mutex writing_;        // held while a generation is written; taken before mutex_
  mutable std::mutex mutex_;  // guards the two, but for the entries and changes of `written_`
  std::condition_variable_any wake_;
  std::unique_ptr<Generation> collecting_;
  std::unique_ptr<Generation> written_;  // being written; empty when none is
  std::uint64_t generation_ = 0;         // under mutex_
  RedoNumber written_through_ = 0;       // the last entry that catch_up() has taken
  std::optional<std::chrono::steady_clock::time_point> flush_due_;  // under mutex_
  bool has_proposals_ = false;                  // of parts of records, too; under mutex_
  std::shared_ptr<const RedoOverlay> overlay_;  // of all that could not be written; else null
  RedoNumber mark_ = 0;                         // in the redo log; under writing_
  std::function<void()> on_erasure_;            // under writing_
  std::jthread writer_;                         // last: it uses everything above
};

}  // namespace usher
