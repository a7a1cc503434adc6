// Runs a registered function on replicas that together hold a set of shards. Arguments and results
// are bytes; list_query.hpp adds types and paging. Any thread may call, and callbacks come on any.
// See docs/decisions/0055-remote-queries.md.
#pragma once

#include <atomic>
#include <caf/actor.hpp>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/runtime/door.hpp"
#include "actors/runtime/queries/cover.hpp"
#include "actors/runtime/queries/query_frames.hpp"

namespace usher {

class RemoteQueries {
 public:
  struct Task {
    caf::actor queue;    // of the readers that run it
    std::string client;  // for fair queueing
    // Runs after a read fence. The only rejection that it may return is not_found.
    std::function<Answered<std::string>(const ShardSet&)> read;
  };
  // Must not block. nullopt: the arguments are invalid.
  using Prepare = std::function<std::optional<Task>(std::string_view arguments)>;

  // One per node. Construct it and define all queries before the node connects to its peers.
  explicit RemoteQueries(const Runtime& runtime);
  void define(QueryId id, Prepare prepare);

  // Until this is called, the node holds every shard. Only for a node of a cluster.
  void set_replica_map(ReplicaMap replicas);
  [[nodiscard]] bool holds_all() const { return holds_all_; }
  [[nodiscard]] bool holds(ShardNumber shard) const;
  [[nodiscard]] ShardSet all_shards() const;

  // Gives results that cover each shard exactly once, in no particular order, or fails as a whole.
  // Needs a replica map: a caller that holds the shards reads them through door() instead.
  void gather(QueryRequest request, Callback<std::vector<std::string>> done);

  [[nodiscard]] Door& door() { return door_; }

 private:
  class Execution;

  [[nodiscard]] std::shared_ptr<const ReplicaMap> replica_map() const;
  void serve(std::string_view bytes, TimeMs deadline, Callback<Told> done);

  Door door_;
  std::map<QueryId, Prepare> defined_;
  std::atomic<std::size_t> rotation_{0};
  std::atomic<bool> holds_all_{true};
  mutable std::mutex mutex_;  // guards replicas_
  std::shared_ptr<const ReplicaMap> replicas_;
};

}  // namespace usher
