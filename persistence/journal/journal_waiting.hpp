// What is in the shards' logs and not applied: durable, and committed or not, which is for
// consensus to say. Of the journal alone.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "persistence/journal.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {

struct Journal::Waiting {
  // A record in which something waits. Goes when all its entries are applied or replaced.
  struct Turn {
    RedoNumber number = 0;
    std::string record;
    std::size_t left = 0;  // entries that wait
  };
  struct Entry {
    std::shared_ptr<Turn> turn;
    LoggedEntry logged;    // points into the record
    keys::ShardTail tail;  // where the shard ends with it
  };
  // What is behind the applied end of one shard's log, in order.
  class Shard {
   public:
    [[nodiscard]] const std::deque<Entry>& entries() const { return entries_; }
    void push(Entry entry) { entries_.push_back(std::move(entry)); }
    void drop_last();
    Entry take_first();
    // What the last entry that is about the stream brings it to.
    [[nodiscard]] std::optional<StreamVersion> version_of(std::string_view stream);

   private:
    std::deque<Entry> entries_;
    // By stream: what each of its records brings it to, in order. Never an empty one. Made
    // when it is asked: a follower never asks, and a leader's entries are mostly applied by then.
    std::map<std::string, std::vector<StreamVersion>, std::less<>> versions_;
    std::size_t indexed_ = 0;  // the first so many entries are in it
  };

  explicit Waiting(std::size_t shard_count) : shards(shard_count), promises(shard_count) {}

  // The entries up to these places, by record and then by shard.
  std::vector<Entry> take(std::span<const LogPlace> committed);
  // Takes those from the front that have nothing left. What a store may forget then.
  RedoNumber forget_done();
  // Those that no store has been given yet. It has them from now on.
  std::vector<LoggedPromise> take_promised();

  // For log_image(): held while the writer changes the entries, or the tails by applying them.
  std::mutex mutex;
  std::vector<Shard> shards;
  std::deque<std::shared_ptr<Turn>> turns;  // by number
  std::vector<LoggedPromise> promises;      // by shard
  std::vector<ShardNumber> promised;        // of these, not in the families
  RedoNumber last = 0;                      // record that was kept here
};

}  // namespace usher
