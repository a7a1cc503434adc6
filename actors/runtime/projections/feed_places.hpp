// Where the shards stand at each place of this node's feed. Each node numbers the feed in the order
// in which it applies, so a number means nothing to another one; how much somebody has read of each
// shard means the same everywhere. That is what a cursor of a cluster says
// (service/cluster/feed_names.hpp).
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

// By shard: how many of its records.
using ShardPlaces = std::vector<Offset>;

// Behind this record of the feed, which is there, also while more is written. nullopt: it can't be
// read. Reads the feed from there until each shard has come, or to its end.
[[nodiscard]] std::optional<ShardPlaces> places_behind(const Journal& journal, FeedSeq seq);

// What gives an optional may wait for the disk, and nullopt when that can't be read; any thread.
class FeedPlaces {
 public:
  // The journal has been opened, and not written since. It outlives this.
  explicit FeedPlaces(const Journal& journal);

  // Behind each of these records of the feed, by increasing seq.
  [[nodiscard]] std::optional<std::vector<ShardPlaces>> at(std::span<const FeedSeq> seqs);

  // Whether this node has all of `seen`. If not, it is of another history.
  [[nodiscard]] bool has(const ShardPlaces& seen) const;
  // The last place of the feed up to which everything is within `seen`, which this node has. Who
  // goes on behind it misses nothing, and gets again what other nodes have applied before this one.
  [[nodiscard]] std::optional<FeedSeq> last_within(const ShardPlaces& seen);
  // And the first from which on none of `seen` comes any more. `last`: as above.
  [[nodiscard]] std::optional<FeedSeq> first_behind(const ShardPlaces& seen, FeedSeq last) const;
  // Or exactly the next ones that are not within it, at most so many.
  struct Unread {
    FeedSeq seq = 0;
    ShardNumber shard = 0;
  };
  [[nodiscard]] std::optional<std::vector<Unread>> unread(const ShardPlaces& seen,
                                                          std::size_t limit);

  // What is committed, by one thread: so that not much has to be read for the above.
  void see(const std::vector<FeedRecord>& records);
  [[nodiscard]] ShardPlaces seen();  // behind what see() has heard; any thread, without the disk
  // As at(), of the records that see() hears next; by its thread, without the disk.
  [[nodiscard]] std::vector<ShardPlaces> at_next(const std::vector<FeedRecord>& records,
                                                 std::span<const FeedSeq> seqs) const;

 private:
  [[nodiscard]] std::pair<FeedSeq, ShardPlaces> best_for(FeedSeq seq);
  void remember(FeedSeq seq, const ShardPlaces& places);  // under the lock

  const Journal& journal_;
  std::mutex mutex_;
  ShardPlaces newest_;  // changed by who calls see() alone, who reads it without the lock
  FeedSeq newest_seq_;
  std::map<FeedSeq, ShardPlaces> known_;  // always that of 0
  std::deque<FeedSeq> in_turn_;           // the others, as they became known
};

}  // namespace usher
