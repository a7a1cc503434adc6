// A node's part in a cluster, whatever application it runs: which place it has, its core of
// consensus, its links to the others, and how it comes to take part. docs/operating/cluster.md is
// what an operator reads of it.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <expected>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "actors/cluster/membership/metadata_log.hpp"
#include "actors/cluster/transport/links.hpp"
#include "actors/runtime/common_clock.hpp"
#include "actors/runtime/placement/outage_watch.hpp"
#include "actors/runtime/placement/witnesses.hpp"
#include "actors/runtime/replication/comparison.hpp"
#include "actors/runtime/runtime.hpp"
#include "actors/runtime/scheduling/actor_threads.hpp"
#include "service/process/processor_use.hpp"

namespace CLI {
class App;
}

namespace usher {

// What the core of consensus counts in (actors/runtime/replication/journal_actor.cpp).
inline constexpr DurationMs core_tick_ms = 50;

// What an operator says about the nodes that are to be one; config/usher.toml has the reasons.
struct ClusterOptions {
  std::string name = "usher";
  std::vector<std::string> first_nodes;  // HOST:PORT; empty: this node founds no cluster
  std::size_t node = 0;                  // its place in the list; 0: found by its address
  std::string listen;                    // HOST:PORT; empty: as the list says
  std::vector<std::string> join;         // HOST:PORT of nodes of a cluster that runs
  std::string advertise;                 // HOST:PORT where the others find it; empty: at `listen`
  std::string zone;                      // what it may be lost with; empty: nobody says
  std::uint16_t version_max = 0;         // of the links, for the others; 0: the newest
  DurationMs heartbeat_ms = 100;         // whole ticks, as the next one
  DurationMs election_ms = 300;
  DurationMs compare_every_ms = 2'000;                           // Comparison; 0: never
  std::size_t processors = std::thread::hardware_concurrency();  // that this node may use
  std::string key;         // that all nodes have, and nobody else
  Settings settings = {};  // that answers depend on: shown where nodes differ in them
  CommonClock* clock =
      nullptr;  // hears of the others' clocks, and outlives them; null: nobody does
  // While it waits to be added: waits for so long, and says whether this node is to end.
  std::function<bool(std::chrono::milliseconds)> is_over = {};
  // The application reads other shards only through actors and registered queries. Otherwise every
  // node holds every shard, whatever `replicas` says.
  bool supports_partial = false;
  // Of a new cluster: 3 or more, or replicas_all. nullopt: as many as first_nodes, at least 3.
  std::optional<std::uint8_t> replicas = std::nullopt;
  std::uint64_t disk_reserve_bytes = 64 << 20;  // that replica moves must leave free
  std::filesystem::path backups = {};           // where force finds shards that no survivor has
  [[nodiscard]] bool is_on() const { return !first_nodes.empty() || !join.empty(); }
};

// For a program without a file of settings: --first-nodes, --node, --join, --advertise and --zone.
// The key is JWT_KEY of the environment.
void add_cluster_options(CLI::App& command, ClusterOptions& options);

// What can't work on this machine. Names must be found until the cluster is founded, and from then
// on at each dial.
struct ClusterFault {
  std::string_view option;  // of ClusterOptions
  std::string value, why;
};
[[nodiscard]] std::vector<ClusterFault> faults_of(const ClusterOptions& options,
                                                  const std::filesystem::path& data);

[[nodiscard]] std::uint64_t free_disk_bytes(const std::filesystem::path& data);

// Why a node that is alone must not serve this directory; nullopt: it may.
[[nodiscard]] std::optional<std::string> why_not_alone(const std::filesystem::path& data);

// What an operator should hear of, as one node sees it: all 0 when all is well.
struct ClusterWorries {
  std::uint64_t records_unlike = 0;  // Comparison, since the start
  std::size_t vital_zones = 0;       // zones.hpp
  std::size_t vital_nodes = 0;       // likewise, of those that are there and have their votes
  std::size_t votes_missing = 0;     // shards in which this node is to vote, and does not yet
  std::uint64_t entries_behind = 0;  // that another node had applied a second ago, and this one not
  std::size_t shards_under_replicated = 0;
  std::size_t shards_moving = 0;
  std::size_t replication_factor = 0;  // not a warning: the replicas that each shard should have
};

class ClusterPart {
 public:
  // Listens for the others and dials them; from now on the cluster may be founded, and the
  // directory belongs to it. Who is to join one waits until it was added. An empty error: it was to
  // end meanwhile. `system` was made with load_links(). The journal has been opened, not
  // written since, and outlives this. Loads the library of consensus, whose threads inherit this
  // one's scheduling. `agreements`: what must not differ between the nodes, beside what the journal
  // says.
  static std::expected<std::unique_ptr<ClusterPart>, std::string> open(
      caf::actor_system& system, const ClusterOptions& options, const std::filesystem::path& data,
      const Journal& journal, std::vector<Agreement> agreements);

  // For the node that is made next. Links, and this, outlive it.
  [[nodiscard]] Cluster members() const;
  [[nodiscard]] const std::shared_ptr<consensus::ConsensusCore>& core() const { return core_; }

  // To be called now and then, by one thread: starts the node as soon as the cluster is founded and
  // has a supported version, says when it takes part, and keeps what was seen of the others.
  // `node`: start(), listener(), runtime().
  template <class Node>
  void look_after(Node& node) {
    keep_past();
    note_majority(node.runtime());
    log_removal();
    if (!has_started_ && may_start() && begin_start(node.runtime())) {
      node.start();
      links_->listen(node.listener());
    }
    if (has_started_) watch_outages(node.runtime());
    if (has_started_ && told_ != links_->cuts() + 1) tell_when_joined(node.runtime());
    if (has_started_) know_lag(node.runtime());
    if (has_started_) tend_metadata(node.runtime());
    if (has_started_) comparison_->look(node.runtime());
    stand_aside_if_damaged(node.runtime().journal);
  }
  // End, and start again: it was forced, the disk has not taken what the others were to rely on or
  // has lost what they still have, or the links are gone.
  [[nodiscard]] bool needs_restart() const {
    return is_forced() || has_failed_.load() || links_->has_failed();
  }
  [[nodiscard]] bool is_forced() const { return is_forced_.load(); }
  // It was removed from the cluster, and ends for good.
  [[nodiscard]] bool is_removed() const { return links_->is_removed(); }
  // In words; nullopt: this node can serve every shard that is not down. Any thread.
  [[nodiscard]] std::optional<std::string> not_ready_because(const Runtime& runtime) const;
  // Tells the history of this cluster from any other's, also from one that the same nodes had
  // before a backup was restored on them. 0: it is not founded yet. Any thread.
  [[nodiscard]] std::uint32_t history() const { return history_.load(); }
  [[nodiscard]] LinkFigures figures() const { return links_->figures(); }
  [[nodiscard]] ClusterWorries worries() const;  // any thread
  // For `usher cluster status`, as JSON; any thread.
  [[nodiscard]] std::string status(const Runtime& runtime) const;
  // Links::change.
  void change(const NodeChange& change, Links::Done done);
  // The store of a member; 0: there is no such node.
  [[nodiscard]] StoreId member_store(NodeNumber node) const;
  // This node goes on alone from its next start on (forcing.hpp). Gives what may be lost by that,
  // or why not, in words. Any thread; waits for the disk.
  [[nodiscard]] std::expected<std::string, std::string> force(const Runtime& runtime,
                                                              bool accepts_loss);
  // Behind the stop of the node: the others hear at once that it is gone.
  void close();

 private:
  ClusterPart() = default;
  void watch_outages(const Runtime& runtime);
  void catch_up(const Runtime& runtime, std::uint64_t cuts) const;
  void tell_when_joined(const Runtime& runtime);
  static void know_lag(const Runtime& runtime);
  void tend_metadata(const Runtime& runtime);
  void share_report(const Journal& journal);
  void note_majority(const Runtime& runtime);
  [[nodiscard]] static std::ptrdiff_t shards_without_leader(const Runtime& runtime);
  void stand_aside_if_damaged(const Journal& journal);
  [[nodiscard]] std::optional<std::string> why_not_force(const Runtime& runtime) const;
  [[nodiscard]] std::optional<std::string> why_not_change(const NodeChange& change) const;
  [[nodiscard]] std::expected<std::string, std::string> force_bootstrap(std::string loss,
                                                                        bool accepts_loss);
  // nullopt also before the cluster is founded. Any thread.
  [[nodiscard]] std::optional<std::string> awaits_upgrade_because() const;
  [[nodiscard]] bool may_start();
  [[nodiscard]] bool begin_start(const Runtime& runtime);  // false: it has failed
  void keep_past();
  void log_removal();
  // By number - 1.
  [[nodiscard]] std::vector<std::size_t> votes_in_all() const;  // in how many shards
  bool has(const std::expected<void, std::string>& kept);

  std::filesystem::path data_, backups_;
  NodeNumber self_ = 0;
  NodeNumber first_nodes_ = 0;  // how many
  std::uint16_t version_ = 0;   // that this node speaks
  std::string name_;
  Settings settings_;
  std::shared_ptr<consensus::ConsensusCore> core_;
  bool has_started_ = false;
  std::uint64_t told_ = 0;  // the log, that it takes part: as Joined::whole
  bool is_removal_told_ = false;
  bool is_upgrade_wait_told_ = false;
  bool were_most_there_ = false;                                       // at the last look
  std::atomic<std::int64_t> had_majority_us_{steady_us_of_machine()};  // last; or it has begun then
  std::mutex forcing_;
  std::atomic<bool> is_forced_{false};
  mutable std::mutex mutex_;             // guards the next three
  std::vector<NodeFigures> shown_;       // by number - 1
  std::vector<std::uint32_t> starts_;    // likewise: how many each node's store has seen
  std::optional<StorePast> newer_past_;  // not on the disk yet
  std::string objection_;                // likewise: why this store is an old copy
  // Guarded by mutex_: the highest applied count of any node in the last three seconds, oldest
  // first.
  std::array<std::uint64_t, 3> most_applied_{};
  std::array<std::vector<Offset>, 4> most_records_;  // likewise, records by shard
  bool supports_partial_ = false;
  // These belong to the thread that calls look_after().
  OutageWatch outages_;
  std::size_t shards_down_ = 0;  // as last logged
  MetadataLog metadata_;
  NodeReport report_;
  std::int64_t report_due_us_ = 0;
  std::uint64_t reports_ = 0;
  ProcessorUse processor_use_{1};  // read by the replicator alone
  std::optional<Comparison> comparison_;
  std::atomic<std::uint32_t> history_{0};
  std::atomic<bool> has_failed_{false};
  // Every live shard had a leader once since this node was without a majority, and what anybody had
  // been answered by then was here. Before that lists are late here, or refused. Shared with who
  // finds out.
  struct Joined {
    std::atomic<bool> is_asked{false};
    std::atomic<std::uint64_t> whole{0};  // Links::cuts() + 1, as it was then; 0: never
  };
  const std::shared_ptr<Joined> joined_ = std::make_shared<Joined>();
  std::unique_ptr<Links> links_;  // last: its thread uses the above
};

// Where a node's actors live: threads of their own and, unless it is alone, a part in a cluster.
struct NodePlace {
  std::unique_ptr<ActorThreads> threads;
  std::unique_ptr<ClusterPart> cluster;  // null: the node is alone

  [[nodiscard]] caf::actor_system& system() const { return threads->system(); }
  [[nodiscard]] Cluster members() const { return cluster ? cluster->members() : Cluster{}; }
  [[nodiscard]] std::shared_ptr<consensus::ConsensusCore> core() const {
    return cluster ? cluster->core() : nullptr;
  }
};

// For the node that is made next, over that journal, which lies in `data`.
[[nodiscard]] std::expected<NodePlace, std::string> take_place(const ClusterOptions& options,
                                                               std::size_t scheduler_threads,
                                                               const std::filesystem::path& data,
                                                               const Journal& journal,
                                                               std::vector<Agreement> agreements);
template <class App>
std::expected<NodePlace, std::string> take_place(const ClusterOptions& options,
                                                 std::size_t scheduler_threads,
                                                 const std::filesystem::path& data,
                                                 const Journal& journal,
                                                 std::vector<Agreement> agreements = {}) {
  agreements.insert(agreements.begin(), {"application", App::application().name});
  return take_place(options, scheduler_threads, data, journal, std::move(agreements));
}

// The shop goes on behind a backup. Who joins it later learns that from the others. Any thread.
[[nodiscard]] bool was_restored(const Runtime& runtime);

}  // namespace usher
