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
#include <utility>
#include <vector>

#include "actors/runtime/door.hpp"
#include "actors/runtime/queries/cover.hpp"
#include "actors/runtime/queries/query_frames.hpp"
#include "base/shared_calls.hpp"

namespace usher {

class RemoteQueries {
 public:
  struct Task {
    caf::actor queue;    // of the readers that run it
    std::string client;  // for fair queueing
    // Runs after a read fence. The only rejection that it may return is not_found.
    std::function<Answered<std::string>(const ShardSet&)> read;
    bool is_fenced = true;  // false: the replica may lag
    // Optional, and tried first if there is no fence. Must not block. nullopt: `read` is needed.
    std::function<std::optional<std::string>(const ShardSet&)> peek = {};
    // Replaces all of the above, for work that has its own threads and ignores the shards.
    std::function<void(Callback<std::string>)> start = {};
  };
  using Results = std::vector<std::string>;
  // Must not block. nullopt: the arguments are invalid.
  using Prepare = std::function<std::optional<Task>(std::string_view arguments)>;

  // One per node. Construct it and define all queries before the node connects to its peers.
  explicit RemoteQueries(const Runtime& runtime);
  ~RemoteQueries();
  void define(QueryId id, Prepare prepare);

  // For tests: replaces the cluster's placement.
  void set_replica_map(ReplicaMap replicas);
  [[nodiscard]] bool holds_all() const;
  [[nodiscard]] bool holds(ShardNumber shard) const;
  [[nodiscard]] ShardSet all_shards() const;
  [[nodiscard]] std::vector<NodeNumber> connected_peers() const;

  // Gives results that cover each shard exactly once, in no particular order, or fails as a whole.
  void gather(QueryRequest request, Callback<Results> done);
  // Calls with the same id and key share an execution that starts after they were made.
  void gather_shared(std::string key, QueryRequest request, Callback<Results> done);
  // Leaves out unreachable shards. Only for background work that tracks its progress per shard.
  void gather_reachable(QueryRequest request, Callback<Results> done);
  // One attempt at one node, which may be this one.
  void ask_node(NodeNumber node, const QueryRequest& request, Callback<std::string> done);

  // Fails everything in flight between this node and its peers, and all later queries.
  void abort();

  [[nodiscard]] Door& door() { return door_; }
  [[nodiscard]] const Runtime& runtime() const { return door_.runtime(); }

 private:
  class Execution;

  [[nodiscard]] std::shared_ptr<const ReplicaMap> replica_map() const;
  void execute(QueryRequest request, bool needs_all, Callback<Results> done);
  void send(NodeNumber node, const QueryRequest& request, DurationMs timeout_ms,
            Callback<Told> done);
  void serve(std::string_view bytes, TimeMs deadline, Callback<Told> done);
  [[nodiscard]] std::optional<Told> refusal_of_absent(const ShardSet& shards) const;
  [[nodiscard]] Answered<Told> read(const Task& task, const ShardSet& shards) const;

  Door door_;
  std::map<QueryId, Prepare> defined_;
  std::atomic<std::size_t> rotation_{0};
  std::atomic<bool> is_overridden_{false};
  SharedCalls<Answered<Results>> shared_;
  mutable std::mutex mutex_;  // guards the member below
  std::shared_ptr<const ReplicaMap> override_;
};

}  // namespace usher
