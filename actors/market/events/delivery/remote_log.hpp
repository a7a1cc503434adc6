// What subscriptions read of shards that may be on other nodes: the functions of
// subscription_log.hpp as remote queries, and the ends of the shards. One per node. Any
// thread may call, and callbacks come on any.
#pragma once

#include <atomic>
#include <cstddef>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/events/delivery/doorbell.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "actors/runtime/queries/cluster_log.hpp"

namespace usher {

class RemoteLog {
 public:
  static constexpr DurationMs poll_ms = 50;
  static constexpr DurationMs verify_every_ms = 1'000;
  static constexpr DurationMs verified_for_ms = 4'000;

  // Defines its queries. The arguments must outlive this object.
  RemoteLog(const ClusterLog& log, Doorbell& doorbell);

  // False while this node holds every shard.
  [[nodiscard]] bool is_needed() const;

  // ---- the ends of the shards, polled only while somebody calls refresh()

  // Starts a poll if one is due. The doorbell rings when an end has moved.
  void refresh();
  // Calls `then` when the ends include every write acknowledged before the call, or that failed.
  void verify(std::function<void()> then);
  // Whether every shard passed a read fence lately. Otherwise "no events" may be wrong.
  [[nodiscard]] bool is_verified() const;
  [[nodiscard]] Offset end_of(ShardNumber shard) const;
  [[nodiscard]] Places ends() const;

  // ---- reads. `client`: for fair queueing

  void read_listed(const std::string& client, std::vector<Unsettled> listed,
                   Callback<std::vector<LoggedEvent>> done) const;
  // Skips unreachable shards, whose marks then stay where they are.
  void read_behind(const std::string& client, const Subscription::State& subscription,
                   const Places& marks, std::size_t first, std::size_t limit,
                   Callback<std::vector<Stretch>> done) const;
  using NextEvents = std::vector<std::pair<std::string, std::optional<LoggedEvent>>>;  // by stream
  void find_next(const std::string& client, const Subscription::State& subscription,
                 const std::vector<Dispatcher::Question>& questions,
                 Callback<NextEvents> done) const;

 private:
  static constexpr DurationMs long_ago = std::numeric_limits<DurationMs>::min() / 2;

  // At most one runs at a time.
  struct Poll {
    std::atomic<bool> is_running{false};
    std::atomic<DurationMs> began_at{long_ago};
    [[nodiscard]] bool try_begin(DurationMs now, DurationMs every_ms);
  };

  [[nodiscard]] DurationMs now() const;  // steady
  void raise_ends(const LogPosition& found);

  const ClusterLog& log_;
  Doorbell& doorbell_;
  std::vector<std::atomic<Offset>> ends_;
  Poll unfenced_, fenced_;
  std::atomic<DurationMs> verified_at_{long_ago};
};

}  // namespace usher
