// The runtime's half of an application's door: turns asks into messages to shards, wherever these
// are led, and to readers, and draws ids. Asks return at once; the callback is called exactly once,
// also on time-out, overload and shutdown, on whatever thread. Any thread may call.
#pragma once

#include <algorithm>
#include <atomic>
#include <caf/actor.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/codec/codec.hpp"
#include "actors/runtime/exactly_once.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/projections/history.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "actors/runtime/runtime.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class Door {
 public:
  // `id_seed`: where the random bits of new ids start.
  Door(const Runtime& runtime, std::uint64_t id_seed) : runtime_(runtime), id_counter_(id_seed) {}

  [[nodiscard]] const Runtime& runtime() const { return runtime_; }

  // Set `until`: an accepted command is answered when that holds, or at the deadline.
  // During a rolling upgrade, a command that some node cannot read is refused.
  template <class A>
  void ask(typename A::Key key, typename A::Command command, AskOptions options,
           std::optional<typename Hosted<A>::Wait> until, Callback<Seen<A>> done) {
    if constexpr (requires { all_nodes_read(command); }) {
      omit_new_fields(command);  // also if this node leads, so that every leader decides alike
      if (!all_nodes_read(command)) return done(awaits_upgrade());
    }
    auto admitted = Compiled<A>::admit(*this, std::move(done));
    if (!admitted) return;
    if (runtime_.gauges.journal_failed.load(std::memory_order_relaxed))
      return admitted(failed_with(Failure::unavailable));
    Compiled<A>::send(runtime_, Ask<A>{std::move(key), std::move(command), options,
                                       std::move(until), std::move(admitted)});
  }
  template <class A>
  void ask(typename A::Key key, typename A::Command command, AskOptions options,
           Callback<Seen<A>> done) {
    ask<A>(std::move(key), std::move(command), options, {}, std::move(done));
  }
  template <class A>
  void get(typename A::Key key, TimeMs deadline, Callback<Seen<A>> done) {
    auto admitted = Compiled<A>::admit(*this, std::move(done));
    if (!admitted) return;
    Compiled<A>::send(runtime_, Get<A>{std::move(key), deadline, std::move(admitted)});
  }
  // Whether the caller may read from this node's memory itself (Reach::memory), and miss nothing
  // that anybody was answered `lag_ms_max` ago. A node that is alone misses nothing at all.
  [[nodiscard]] bool may_peek(DurationMs lag_ms_max) const {
    if (closed_ || runtime_.gauges.journal_failed || !runtime_.options.recover_from_memory)
      return false;
    if (!runtime_.fence) return true;
    return runtime_.forwarding && runtime_.freshness.is_within(
                                      lag_ms_max, runtime_.forwarding->steady_ms(), runtime_.fence);
  }
  // What get() would answer, if a standalone node can tell from memory without asking an actor.
  // Like a list, it may show a commit whose effects have not been sent yet.
  template <class A>
  [[nodiscard]] std::optional<Seen<A>> peek(const typename A::Key& key) const {
    if (runtime_.has_rounds || runtime_.fence || !may_peek(0)) return std::nullopt;
    if (std::cmp_greater_equal(runtime_.gauges.asks_in_flight.load(),
                               runtime_.options.asks_in_flight_max))
      return std::nullopt;
    auto seen =
        snapshot_in_memory<A>(runtime_.journal, runtime_.shards.shard_of(slot_of(key)), key);
    if (seen) runtime_.gauges.asks.fetch_add(1, std::memory_order_relaxed);
    return seen;
  }
  // As get(), but what was answered within the last `lag_ms_max` may be missing. Then it mostly
  // takes no other node, and wakes no aggregate.
  template <class A>
  void get_recent(typename A::Key key, DurationMs lag_ms_max, TimeMs deadline,
                  Callback<Seen<A>> done) {
    if (!is_readable(key) || !may_peek(lag_ms_max))
      return get<A>(std::move(key), deadline, std::move(done));
    auto found = stored_here<A>(runtime_, key, Reach::memory);
    if (found || std::holds_alternative<Rejection>(found.error().why))
      return done(std::move(found));
    if (!runtime_.fence) return get<A>(std::move(key), deadline, std::move(done));
    // From this disk, not the leader's: or it would never come into this memory.
    get_stale<A>(std::move(key), deadline, std::move(done));
  }
  // What this node's journal has, whatever the others have by now (lag_ms). Without a replica here,
  // it is get().
  template <class A>
  void get_stale(typename A::Key key, TimeMs deadline, Callback<Seen<A>> done) {
    if (!is_readable(key) || must_fence_stale_reads())
      return get<A>(std::move(key), deadline, std::move(done));
    Callback<Seen<A>> then = [this, key, deadline,
                              done = std::move(done)](Answered<Seen<A>> found) {
      if (!found && !is_readable(key)) return get<A>(key, deadline, done);  // the replica has left
      done(std::move(found));
    };
    run_stale(runtime_.readers, {}, std::move(then),
              not_behind(deadline, [&runtime = runtime_, key = std::move(key)] {
                return stored_here<A>(runtime, key, Reach::disk);
              }));
  }
  // A stale read that begins now lacks nothing that was answered so long ago. nullopt: nobody
  // knows, as this node has not had all since its start, or since a copy began.
  [[nodiscard]] std::optional<DurationMs> lag_ms() const {
    if (!runtime_.forwarding) return 0;
    const auto lag = runtime_.freshness.lag_ms(runtime_.forwarding->steady_ms());
    if (!lag && runtime_.directory.is_placed()) return 0;  // must_fence_stale_reads()
    return lag;
  }
  // An arriving replica makes the lag unknown for a moment, which must not fail a request.
  [[nodiscard]] bool must_fence_stale_reads() const {
    return runtime_.directory.is_placed() &&
           !runtime_.freshness.lag_ms(runtime_.forwarding->steady_ms());
  }
  // To this application's door on the node that leads the slot: for what is kept there and is no
  // aggregate's. Only where there are other nodes.
  void question(Slot slot, std::string question, TimeMs deadline, Callback<Told> done);
  // Runs `work` on a worker of the pool (or of the line in front of one, where clients take turns)
  // and hands its value on.
  template <class T, class Work>
  void run(const caf::actor& pool, const std::string& client, Callback<T> done, Work work) {
    const bool is_fenced = pool == runtime_.lists || pool == runtime_.readers;
    start({pool, client, is_fenced}, std::move(done), std::move(work));
  }
  // Likewise on any pool, once this node has applied every write acknowledged before the call.
  // `shards`: the only ones that `work` reads; empty: all that this node holds.
  template <class T, class Work>
  void run_fresh(const caf::actor& pool, const std::string& client, Callback<T> done, Work work,
                 ShardSet shards = {}) {
    start({pool, client, true, std::move(shards)}, std::move(done), std::move(work));
  }
  // Likewise, without waiting until this node has what others were told.
  template <class T, class Work>
  void run_stale(const caf::actor& pool, const std::string& client, Callback<T> done, Work work) {
    start({pool, client, false}, std::move(done), std::move(work));
  }
  // A short read that stands in line with recoveries, and like them is not begun behind `deadline`.
  template <class T, class Work>
  void read(TimeMs deadline, Callback<T> done, Work work) {
    run(runtime_.readers, {}, std::move(done), not_behind(deadline, std::move(work)));
  }
  // These two read only this node. With partial replication, use a remote query and ClusterLog.
  template <class A>
  void history(typename A::Key key, Piece piece, Callback<std::vector<HistoryEntry<A>>> done) {
    const std::string client = piece.client;
    const ShardNumber shard = runtime_.shards.shard_of(slot_of(key));
    run(runtime_.lists, client, std::move(done),
        [&runtime = runtime_, shard, key = std::move(key),
         piece = std::move(piece)]() -> Answered<std::vector<HistoryEntry<A>>> {
          if (!runtime.directory.is_readable(shard)) return failed_with(Failure::unavailable);
          auto entries = read_history<A>(runtime.journal, shard, key, piece.after, piece.limit);
          if (!runtime.directory.is_readable(shard)) return failed_with(Failure::unavailable);
          return entries;
        });
  }
  void feed(Piece piece, Callback<std::vector<FeedRecord>> done);

  // An id in the slot, or in any.
  template <class AnId>
  AnId new_id(Slot slot) {
    return AnId::draw(next_draw_us(), slot, next_random());
  }
  template <class AnId>
  AnId new_id() {
    const auto random = next_random();
    return AnId::draw(next_draw_us(), static_cast<Slot>(random >> 48), random);
  }

  // From now on everything is refused as unavailable.
  void close() { closed_.store(true); }

  // Counts the ask in and, when it is answered, out again. Empty: it was refused.
  template <class T>
  Callback<T> admit(Callback<T> done) {
    auto once = admit_once(std::move(done));
    if (!once) return {};
    return [once](Answered<T> value) { once->answer(std::move(value)); };
  }

 private:
  template <class Key>
  [[nodiscard]] bool is_readable(const Key& key) const {
    return runtime_.directory.is_readable(runtime_.shards.shard_of(slot_of(key)));
  }

  template <class A>
  static Answered<Seen<A>> stored_here(const Runtime& runtime, const typename A::Key& key,
                                       Reach reach) {
    const ShardNumber shard = runtime.shards.shard_of(slot_of(key));
    auto stored = stored_aggregate<A>(runtime.journal, shard, key, reach);
    if (!stored || !runtime.directory.is_readable(shard)) return failed_with(Failure::unavailable);
    if (stored->version == 0) return std::unexpected(Refusal{rejections::not_found, 0, {}});
    return *std::move(stored);
  }

  template <class Work>
  [[nodiscard]] auto not_behind(TimeMs deadline, Work work) const {
    return [&clock = runtime_.clock, deadline, work = std::move(work)]() -> decltype(work()) {
      if (clock.now_ms() > deadline) return failed_with(Failure::timed_out);
      return work();
    };
  }

  // Counts a request as in flight, or returns why it is refused.
  std::optional<Failure> count_in();
  template <class T>
  std::shared_ptr<Once<T>> admit_once(Callback<T>&& done) {
    if (const auto failure = count_in()) return done(failed_with(*failure)), nullptr;
    return std::make_shared<Once<T>>(std::move(done), runtime_, /*counts=*/true);
  }

  struct Submission {
    const caf::actor& pool;
    const std::string& client;
    bool is_fenced;
    ShardSet shards = {};
  };
  template <class T, class Work>
  void start(Submission to, Callback<T>&& done, Work work) {
    if (const auto once = admit_once(std::move(done)))
      submit(std::move(to), once, [once, work = std::move(work)] {
        once->answer(work());
        return caf::message{};
      });
  }
  void submit(Submission to, const std::shared_ptr<AnyOnce>& once,
              std::function<caf::message()> work);

  std::uint64_t next_random() {  // splitmix64: distinct for 2^64 calls
    std::uint64_t z = id_counter_.fetch_add(0x9E3779B97F4A7C15ULL, std::memory_order_relaxed);
    z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9ULL;
    z = (z ^ (z >> 27)) * 0x94D049BB133111EBULL;
    return z ^ (z >> 31);
  }

  // No two ids of a node are drawn in one microsecond: who asks for two one after the other sees
  // them sort in this order, also when the clock stands still or jumps back.
  std::int64_t next_draw_us() {
    const std::int64_t now = runtime_.clock.now_us();
    std::int64_t last = last_draw_us_.load(std::memory_order_relaxed);
    while (!last_draw_us_.compare_exchange_weak(last, std::max(now, last + 1),
                                                std::memory_order_relaxed)) {
    }
    return std::max(now, last + 1);
  }

  const Runtime& runtime_;
  std::atomic<std::uint64_t> id_counter_;
  std::atomic<std::int64_t> last_draw_us_{0};
  std::atomic<bool> closed_{false};
};

template <class A>
Callback<Seen<A>> Compiled<A>::admit(Door& door, Callback<Seen<A>>&& done) {
  return door.admit(std::move(done));
}

template <class A>
Task<Seen<A>> Compiled<A>::ask(Door& door, CommandTo<A>&& request, const AskOptions& options) {
  return from_callback<Seen<A>>(
      [&door, request = std::move(request), options](Callback<Seen<A>> done) mutable {
        door.ask<A>(std::move(request.key), std::move(request.command), options, std::move(done));
      });
}

template <class A>
Task<Seen<A>> Compiled<A>::get(Door& door, KeyTo<A>&& request, TimeMs deadline) {
  return from_callback<Seen<A>>(
      [&door, key = std::move(request.key), deadline](Callback<Seen<A>> done) mutable {
        door.get<A>(std::move(key), deadline, std::move(done));
      });
}

// The answer may lack what was committed within the last `lag_ms_max`.
template <class A>
Task<Seen<A>> get_recent(Door& door, typename A::Key key, DurationMs lag_ms_max, TimeMs deadline) {
  return from_callback<Seen<A>>(
      [&door, key = std::move(key), lag_ms_max, deadline](Callback<Seen<A>> done) mutable {
        door.get_recent<A>(std::move(key), lag_ms_max, deadline, std::move(done));
      });
}

}  // namespace usher
