// What the actors of one node share: the clock, the options, the gauges and each other's addresses.
// Filled by the Node before the first message is sent, not changed after it, freed after the last
// actor is gone.
#pragma once

#include <array>
#include <atomic>
#include <caf/actor.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/runtime/freshness.hpp"
#include "actors/runtime/model/reminder.hpp"
#include "actors/runtime/peers.hpp"
#include "actors/runtime/shard_directory.hpp"
#include "actors/runtime/shard_map.hpp"
#include "base/clock.hpp"
#include "persistence/journal.hpp"

namespace usher {

struct RuntimeOptions {
  ShardNumber shard_count = 64;
  std::size_t active_aggregates_max = 400'000;  // per node: past it the least recently used go
  DurationMs passivate_idle_ms = 60'000;        // an aggregate unused for so long goes
  std::size_t waiting_commands_max = 4'096;     // per aggregate: past it overloaded
  std::size_t batch_commands_max = 512;         // of one aggregate in one append
  std::size_t group_commit_appends_max = 512;   // in one sync
  std::size_t asks_in_flight_max = 16'384;      // per node: past it overloaded
  std::size_t peer_asks_max = 4'096;            // at each other node, and of each here: likewise
  DurationMs leader_wait_ms = 3'000;            // for a shard's leader: past it unavailable
  DurationMs cut_off_wait_ms = 600;             // likewise, where this node has lost its majority
  DurationMs stalled_append_ms = 5'000;         // then what waits is answered: unknown
  DurationMs reminder_window_ms = 60'000;       // how far ahead reminders are held in memory
  std::size_t reminder_page = 512;              // reminders read at once
  DurationMs reminder_tick_ms = 1'000;          // how late a reminder may fire (also: clock jumps)
  DurationMs reminder_retry_ms_min = 1'000;     // repeated until the fact clears it,
  DurationMs reminder_retry_ms_max = 60'000;    // doubling up to this
  std::size_t reader_threads = 2;
  std::size_t reader_queue_max = 4'096;  // lists, histories, pages of the feed: past it overloaded
  std::size_t recovery_queue_max = 16'384;  // what asks need from the disk: likewise
  DurationMs job_ms_max = 300'000;          // of any worker: then the job is given up
  std::size_t scheduler_threads = 2;
  std::size_t replicated_log_bytes_max = 64 << 20;  // kept in memory for other nodes that lag
  std::size_t copy_piece_bytes = 256 << 10;         // at most at once, for one that lags more
  std::uint8_t spread_leads_at = 70;                // percent of a node's processors (homes.hpp)
  bool recover_from_memory = true;    // at once, what the store has there; else by a reader
  bool keep_snapshots = true;         // false, for tests: whoever is read is replayed
  bool simulated = false;             // event-based actors only, no threads
  bool attaches = false;              // call Hosted<A>::attach
  std::size_t idle_actors_max = 512;  // per node and kind of aggregate: past it actors are reused
  std::size_t reminder_batch = 64;  // per shard: more fire when these are handled, or after a tick
  bool operator==(const RuntimeOptions&) const = default;
};

// How reminders of one name are repeated; the application says which are not as the options say.
struct ReminderRule {
  ReminderName name;
  // The event that sets such a reminder sets off its effect too, so the reminder is for the second
  // time and those after it.
  bool repeats_an_effect = false;
  DurationMs retry_ms_min = 1'000;
  DurationMs retry_ms_max = 60'000;
  // Since when the oldest one is due is a figure (Runtime::oldest_shown).
  bool shows_its_age = false;
  // It repeats for a long time in normal operation, so it never counts as overdue.
  bool is_routine = false;
  // The application never sets this reminder further ahead. If the clock is set back, the reminder
  // still fires within this time. 0: it waits for its time of day.
  DurationMs delay_ms_max = 0;
};

// Read by metrics; written by actors. Relaxed: figures, not facts.
struct Gauges {
  std::atomic<std::int64_t> active_aggregates{0};
  std::atomic<std::int64_t> asks_in_flight{0};
  std::atomic<std::uint64_t> asks{0};
  std::atomic<std::uint64_t> asks_forwarded{0};  // to other nodes, each try
  std::atomic<std::uint64_t> asks_of_peers{0};   // by other nodes
  std::atomic<std::int64_t> asks_held{0};        // for a leader
  // Answered by no decision of the domain: by its Failure (answers.hpp).
  static constexpr std::size_t failure_kinds = 4;
  std::array<std::atomic<std::uint64_t>, failure_kinds> asks_failed{};
  std::atomic<std::uint64_t> activations{0};
  std::atomic<std::uint64_t> passivations{0};
  std::atomic<std::uint64_t> commits{0};  // syncs
  std::atomic<std::uint64_t> committed_appends{0};
  std::atomic<std::uint64_t> committed_records{0};
  std::atomic<std::uint64_t> commit_us{0};  // spent in write + sync, in total
  // How many took at most so long; behind the last one: longer.
  static constexpr std::array<std::int64_t, 14> commit_bounds_us{
      100,    250,    500,     1'000,   2'500,   5'000,     10'000,
      25'000, 50'000, 100'000, 250'000, 500'000, 1'000'000, 5'000'000};
  std::array<std::atomic<std::uint64_t>, commit_bounds_us.size() + 1> commit_times{};
  std::atomic<std::int64_t> append_queue{0};      // appends that wait for the next sync
  std::atomic<std::uint64_t> appends_refused{0};  // wrong version or epoch
  // Among other nodes.
  std::atomic<std::int64_t> shards_led{0};
  std::atomic<std::uint64_t> shards_led_for_others{0};  // of those: at home on another node
  std::atomic<bool> is_disk_in_the_way{false};          // DiskWatch
  std::atomic<NodeNumber> missed_node{0};   // that others reach, and this one does not; 0: none
  std::atomic<std::uint64_t> elections{0};  // leads that were won, and not handed over
  std::atomic<std::uint64_t> shards_deposed{0};  // leads that were lost, or given to others
  std::atomic<std::uint64_t> copies_taken{0};    // of shards, from other nodes
  std::atomic<std::int64_t> replicated_log_bytes{0};
  std::atomic<std::uint64_t> read_rounds{0};  // ReadIndex rounds of the shards that are led here
  std::atomic<std::uint64_t> reminders_fired{0};
  std::atomic<std::int64_t> reminders_near{0};     // held in memory
  std::atomic<std::int64_t> reminders_overdue{0};  // of these: fired, and not yet done
  std::atomic<std::int64_t> reader_queue{0};
  std::atomic<std::uint64_t> partial_reads{0};  // lists that left out shards that were down
  std::atomic<std::uint64_t> jobs_failed{0};    // of all worker pools, by an exception
  std::atomic<std::uint64_t> jobs_given_up{0};  // likewise, as they did not come back
  std::atomic<std::uint64_t> failures{0};       // exceptions that left an actor or a callback
  // Histogram of records per sync: 1, 2, 4, ... (the last bucket takes the rest).
  static constexpr std::size_t commit_size_buckets = 12;
  std::array<std::atomic<std::uint64_t>, commit_size_buckets> commit_sizes{};
  // Set when the journal has failed: the node takes no more commands and has to be restarted.
  std::atomic<bool> journal_failed{false};
  // An actor that the node can't do without has ended by an exception: likewise.
  std::atomic<bool> actor_failed{false};
  std::atomic<bool> is_stopping{false};      // RuntimeNode::stop() has begun
  std::atomic<std::uint64_t> core_ticks{0};  // of the journal's actor; a node alone has none
  // Steady time (steady_time.hpp) since when the oldest append waits; 0: none does.
  std::atomic<std::int64_t> commit_began_ms{0};
};

// Who this node is among others.
struct Cluster {
  NodeNumber self = 1;
  NodeNumber nodes = 1;    // those that founded the cluster: 1 to this
  Peers* peers = nullptr;  // null: the node is alone. Outlives the node.
};

class Forwarding;
class Replicator;
namespace consensus {
class ConsensusCore;
}

struct Runtime {
  // `core`: null for that of a node that is alone. `others`: with the members of the core's groups.
  Runtime(const Clock& time, const RuntimeOptions& settings, Journal& facts, Gauges& figures,
          std::shared_ptr<consensus::ConsensusCore> core = nullptr, const Cluster& others = {});
  ~Runtime();

  const Clock& clock;
  RuntimeOptions options;
  Journal& journal;  // const functions from any actor; what is written goes through `replicator`
  std::unique_ptr<Replicator> replicator;  // of who starts the node, then of the journal actor
  ShardDirectory& directory;               // owned and written by the replicator
  // Somebody else may lead a shard without this node's knowledge, so whoever answers by what is
  // here asks the journal actor first (ReadRequest).
  const bool has_rounds;
  ShardMap shards{options.shard_count};
  const Cluster cluster;
  // By shard: the node that leads it, as far as this one knows; 0: nobody, or nobody knows. This
  // node only from when its shard is open until it is deposed. Written by the journal actor.
  mutable std::vector<std::atomic<NodeNumber>> leaders =
      std::vector<std::atomic<NodeNumber>>(options.shard_count);
  // By shard: it has had no leader for leader_wait_ms, although other shards have one. Written by
  // OutageWatch; read it through is_down().
  mutable std::vector<std::atomic<bool>> lacks_leader =
      std::vector<std::atomic<bool>>(options.shard_count);
  // By shard: the epoch under which it is open here; 0: it is not. Written by the shard's actor.
  mutable std::vector<std::atomic<Epoch>> epochs =
      std::vector<std::atomic<Epoch>>(options.shard_count);
  // When a shard last opened here, by the steady clock. Written before its epoch.
  mutable std::atomic<DurationMs> opened_ms = 0;
  std::unique_ptr<Forwarding> forwarding;  // null: the node is alone
  // Called before a reader looks at this node's journal for somebody. Empty: it is always fresh.
  // It covers the shards that are readable here when it answers (ShardDirectory).
  Fence fence;
  // The same for these shards alone; false also if one is not readable here. Use it only if `fence`
  // is set.
  std::function<void(ShardSet, std::function<void(bool is_fresh)>)> fence_shards;
  mutable Freshness freshness;
  Gauges& gauges;
  std::vector<ReminderRule> reminder_rules;

  caf::actor journal_actor;
  // Worker pools. What the promises need (reminders, and recovering those they are for) waits
  // behind nothing else; a command behind no list; and lists behind each other, by turns.
  caf::actor duty;
  caf::actor readers;  // recover aggregates that are asked for something
  caf::actor lists;    // a line in front of one (fair_line.hpp)
  caf::actor outside;  // the application's own: what its effects are sent to (Outbox)
  std::vector<caf::actor> shard_actors;
  // What follows from records that came as a copy from another node, the first with that offset;
  // nullopt: they can't be read (entities/copied.hpp). Of the application; any thread.
  std::function<std::optional<WriteBatch>(const Journal&, ShardNumber, Offset first,
                                          const std::vector<std::string>& records)>
      derive_copied;
  // Of one stream (entities/audit.hpp). Likewise.
  bool (*is_derived_wrongly)(const Journal&, ShardNumber, const std::string& stream) = nullptr;
  // Called after each commit by one actor at a time, with what was committed, in feed order.
  std::function<void(std::vector<FeedRecord>)> on_committed;
  // Warnings for the operator; any thread. May be empty.
  std::function<void(const std::string&)> log;
  // Of each shard: since when the oldest of its reminders that show their age is due, by the wall
  // clock; 0: none is.
  mutable std::vector<std::atomic<TimeMs>> oldest_shown =
      std::vector<std::atomic<TimeMs>>(options.shard_count);

  [[nodiscard]] const caf::actor& shard_actor(Slot slot) const {
    return shard_actors[shards.shard_of(slot)];
  }
  // Requests for such a shard fail at once, and partial reads leave it out.
  [[nodiscard]] bool is_down(ShardNumber shard) const {
    return lacks_leader[shard].load(std::memory_order_relaxed) && leaders[shard] == 0;
  }
  [[nodiscard]] bool is_slot_down(Slot slot) const { return is_down(shards.shard_of(slot)); }
  [[nodiscard]] ShardSet live_shards() const;  // those that are not down; never empty
};

}  // namespace usher
