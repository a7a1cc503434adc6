// What a replica keeps of its shards' logs, in memory, to send it to others: entries as bytes, from
// a base on. Whoever lacks what was forgotten gets it as a copy (replica_frames.hpp). One thread.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

using EntryBytes = std::shared_ptr<const std::string>;  // read_entry() reads them

class KeptLog {
 public:
  // `bytes_max`: of all entries together; it is passed by those that are not applied yet.
  KeptLog(std::size_t shard_count, std::size_t bytes_max);

  // Nothing is kept of the shard but where it ends with the entry before the next one.
  void begin(ShardNumber shard, const keys::ShardTail& base);
  // Replaces what is there from its index on, which is at most one behind the last.
  void append(EntryBytes bytes);

  // Null: there is none, or another one, or it is kept no longer.
  [[nodiscard]] EntryBytes find(const LogPlace& place) const;
  // Where the shard ends with the entry at that index; nullopt: it is not kept.
  [[nodiscard]] std::optional<keys::ShardTail> end_at(ShardNumber shard, LogIndex index) const;

  // What may be forgotten of a shard's log: nothing behind
  struct Bounds {
    LogIndex applied = 0;     // this, however much there is;
    LogIndex offered = 0;     // this, up to twice `bytes_max`: a copy that ends here is on its way;
    LogIndex everywhere = 0;  // this, up to `bytes_max`: some other node may lack it.
  };
  // Forgets the oldest entries, as far as it may; the places that logs begin behind from now on.
  [[nodiscard]] std::vector<LogPlace> trim(const std::function<Bounds(ShardNumber)>& bounds_of);

  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  struct Entry {
    Epoch term = 0;
    EntryBytes bytes;
  };
  struct Shard {
    keys::ShardTail base;
    std::deque<Entry> entries;
  };
  void drop_last(Shard& shard);
  [[nodiscard]] bool may_forget(LogIndex index, const Bounds& bounds) const;

  const std::size_t bytes_max_;
  std::vector<Shard> shards_;
  std::deque<LogPlace> ages_;  // of all entries as they came; some were replaced since
  std::size_t bytes_ = 0;
};

// Where a shard ends with an entry.
[[nodiscard]] keys::ShardTail end_with(const LoggedEntry& entry);

}  // namespace usher
