// Stores the cluster metadata as one row in shard 0, so etcd/raft orders all changes of membership
// and placement. Only that shard's leader writes: one revision at a time, fenced by its term, and
// only the successor of the newest committed one. Nodes gossip committed revisions and cache the
// highest in DATA/cluster.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

#include "actors/cluster/membership/shard_health.hpp"

namespace usher {

struct Runtime;

inline constexpr ShardNumber metadata_shard = 0;

// The size of the cluster that wrote this store, if it placed shards on some nodes only. Else 0.
[[nodiscard]] std::size_t recorded_placed_nodes(const Journal& journal);

class MetadataLog {
 public:
  // Call it a few times a second, from one thread. `facts` must not be newer than `cached`.
  // Proposals that cannot be written now are discarded, and their senders repeat them.
  // Returns a committed revision that is newer than `cached`, for with_committed().
  [[nodiscard]] std::optional<Standing> step(const Runtime& runtime, const Standing& cached,
                                             const ClusterFacts& facts,
                                             const std::vector<Standing>& proposals);

 private:
  enum class Outcome : std::uint8_t { pending, committed, failed };

  [[nodiscard]] bool load(const Runtime& runtime, const Standing& cached);
  void append(const Runtime& runtime);

  Epoch epoch_ = 0;  // in which the row was loaded
  Standing committed_;
  std::optional<Standing> writing_;
  std::shared_ptr<std::atomic<Outcome>> outcome_;  // of writing_
};

}  // namespace usher
