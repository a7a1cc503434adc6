// Where each shard is, as far as this node knows. The replicator writes it; any thread reads it.
#pragma once

#include <atomic>
#include <bitset>
#include <cstdint>
#include <memory>
#include <mutex>
#include <vector>

#include "actors/runtime/roles.hpp"
#include "actors/runtime/shard_scan.hpp"

namespace usher {

using ReplicaSet = std::bitset<nodes_max + 1>;  // by node number; bit 0 is unused
using ReplicaMap = std::vector<ReplicaSet>;     // by shard

// The last report of a shard's leader. Everything is empty until the first one arrives.
struct ShardStatus {
  NodeNumber leader = 0;  // 0: unknown, and the other fields may be outdated
  ReplicaSet voters, learners;
  ReplicaSet current;  // members that the leader reaches and that lag by less than two seconds
  std::uint64_t map_version = 0;  // of the placement map that the leader follows
  bool is_on_target = false;      // the members are the ones that this map asks for
  bool is_confirmed = false;      // every voter has stored the last membership change
  [[nodiscard]] bool is_settled() const { return is_on_target && is_confirmed; }
  bool operator==(const ShardStatus&) const = default;
};

class ShardDirectory {
 public:
  struct View {
    std::vector<ShardStatus> shards;
    // The nodes to ask for each shard: its voters, or its target until a leader has reported.
    // Empty unless is_placed().
    ReplicaMap holders;
    // By node number: the shards on its disk, including dropped ones that are not deleted yet.
    std::vector<ShardNumber> stored = std::vector<ShardNumber>(nodes_max + 1);
  };

  explicit ShardDirectory(ShardNumber shard_count);

  // False while every node holds every shard and always has. It never becomes false again.
  [[nodiscard]] bool is_placed() const { return is_placed_; }
  // Whether this node has a complete replica that read fences cover. A replica can leave at any
  // time, so check this after the fence, and again after the read.
  [[nodiscard]] bool is_readable(ShardNumber shard) const {
    return shard < readable_.size() && readable_[shard];
  }
  [[nodiscard]] bool are_readable(const ShardSet& shards) const;
  [[nodiscard]] bool are_all_readable() const { return unreadable_ == 0; }
  [[nodiscard]] ShardSet readable() const;
  [[nodiscard]] std::shared_ptr<const View> view() const;  // never null

  void set_readable(ShardNumber shard, bool is_readable);
  void publish(View view);

 private:
  std::vector<std::atomic<bool>> readable_;
  std::atomic<int> unreadable_{0};
  std::atomic<bool> is_placed_{false};
  mutable std::mutex mutex_;  // guards view_
  std::shared_ptr<const View> view_;
};

}  // namespace usher
