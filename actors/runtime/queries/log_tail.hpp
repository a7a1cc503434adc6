// Follows all shards for the event streams of a node that does not hold them all. It polls
// ClusterLog only while a lease exists, and continues the local feed without a gap when the node
// loses its first shard. Any thread may call. See docs/decisions/0004-event-feed.md.
#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "actors/runtime/queries/cluster_log.hpp"

namespace caf {
class actor;
class actor_system;
}  // namespace caf

namespace usher {

class LogTail {
 public:
  static constexpr DurationMs poll_ms = 50;
  static constexpr DurationMs fence_every_ms = 1'000;  // exposes a replica that has stopped
  static constexpr std::size_t recent_bytes_max = 16 << 20;

  // No record is skipped while a lease exists.
  using Lease = std::shared_ptr<const void>;
  // The records that follow `before`. None: the tail has skipped to `before`. Calls are serialized,
  // and must not call the tail.
  using Listener =
      std::function<void(const LogPosition& before, const std::vector<FeedRecord>& records)>;
  enum class Starts : std::uint8_t {
    with_placement,   // on every node, once the cluster has left `replicas all`
    without_a_shard,  // for applications whose local feed accepts positions as cursors, too
  };
  struct Recent {
    LogPosition before;
    std::vector<FeedRecord> records;
  };

  // Construct it and set the listener before the node starts. Stop actor() with the node's others.
  LogTail(caf::actor_system& system, const ClusterLog& log, Starts starts = Starts::with_placement);
  void set_listener(Listener listener) { listener_ = std::move(listener); }
  [[nodiscard]] const caf::actor& actor() const { return *actor_; }
  [[nodiscard]] const ClusterLog& log() const { return log_; }

  // Once true it stays true, and the local feed must not be used.
  [[nodiscard]] bool is_active() const;
  // Call with everything from on_committed. Calls `publish` unless the tail is active.
  void pass_local(const std::vector<FeedRecord>& records, const std::function<void()>& publish);

  [[nodiscard]] Lease lease();
  // Needs a lease. Gives the position once it includes every write acknowledged before the call.
  void catch_up(Callback<LogPosition> done);
  // Lease holders call this periodically, which also starts a tail that has just become active.
  // False: a shard is unreachable.
  [[nodiscard]] bool keep_running();

  [[nodiscard]] LogPosition position() const;
  // The records after that seq, in the order of publication. nullopt: they are no longer kept.
  [[nodiscard]] std::optional<Recent> recent(FeedSeq after, std::size_t limit) const;

 private:
  class Poller;

  [[nodiscard]] std::optional<LogRange> next_range();
  void skip_to(const LogPosition& position);
  void append(std::vector<FeedRecord> records);

  const ClusterLog& log_;
  const Starts starts_;
  Listener listener_;
  mutable std::atomic<bool> is_active_{false};
  std::atomic<bool> is_running_{false}, is_failing_{false};

  mutable std::mutex mutex_;  // guards the members below, and is held during publication
  LogPosition position_;
  std::weak_ptr<const void> lease_;
  bool may_skip_ = false;          // no lease holder needs the records after position_
  std::deque<FeedRecord> recent_;  // they end at position_
  std::size_t recent_bytes_ = 0;

  const std::shared_ptr<const caf::actor> actor_;  // a pointer, so that routes do not compile CAF
};

}  // namespace usher
