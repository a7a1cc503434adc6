#include "actors/runtime/queries/cover.hpp"

#include <utility>

namespace usher {

std::optional<std::vector<CoverPart>> plan_cover(const ReplicaMap& replicas, ShardSet shards,
                                                 NodeNumber self, ReplicaSet excluded,
                                                 std::size_t rotation) {
  std::vector<CoverPart> cover;
  while (!shards.empty()) {
    std::vector<CoverPart> best;
    for (NodeNumber node = 1; node <= nodes_max; ++node) {
      if (excluded[node]) continue;
      CoverPart part{node, {}};
      for (const ShardNumber shard : shards)
        if (replicas.at(shard)[node]) part.shards.push_back(shard);
      if (part.shards.empty()) continue;
      if (node == self) {
        best.assign(1, part);
        break;
      }
      const std::size_t most = best.empty() ? 0 : best.front().shards.size();
      if (part.shards.size() > most) best.clear();
      if (part.shards.size() >= most) best.push_back(std::move(part));
    }
    if (best.empty()) return std::nullopt;
    cover.push_back(std::move(best[rotation % best.size()]));
    std::erase_if(shards, [&](ShardNumber shard) { return replicas[shard][cover.back().node]; });
  }
  return cover;
}

}  // namespace usher
