#include "server/node_figures.hpp"

#include <dirent.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <fstream>
#include <limits>
#include <sstream>
#include <string>

#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/market.hpp"
#include "base/read_file.hpp"
#include "service/process/processor_use.hpp"

namespace usher::cli {
namespace {

using Kind = http::Figure::Kind;

double oldest_unsettled_s(const Runtime& runtime) {
  TimeMs oldest = 0;
  for (const auto& shard : runtime.oldest_shown) {
    const TimeMs since = shard.load(std::memory_order_relaxed);
    if (since != 0 && (oldest == 0 || since < oldest)) oldest = since;
  }
  if (oldest == 0) return 0;
  return static_cast<double>(std::max<TimeMs>(runtime.clock.now_ms() - oldest, 0)) / 1'000;
}

class Figures {
 public:
  template <class T>
  Figures& gauge(std::string name, std::string help, T value) {
    return add(std::move(name), std::move(help), static_cast<double>(value), Kind::gauge);
  }
  template <class T>
  Figures& counter(std::string name, std::string help, T value) {
    return add(std::move(name), std::move(help), static_cast<double>(value), Kind::counter);
  }
  template <std::size_t Bounds, std::size_t Counts>
  Figures& histogram(std::string name, std::string help, double sum,
                     const std::array<double, Bounds>& bounds,
                     const std::array<std::atomic<std::uint64_t>, Counts>& counts) {
    static_assert(Counts == Bounds + 1);
    add(std::move(name), std::move(help), sum, Kind::histogram);
    for (std::size_t i = 0; i < Counts; ++i)
      figures_.back().buckets.push_back(
          {i < Bounds ? bounds[i] : std::numeric_limits<double>::infinity(), counts[i].load()});
    return *this;
  }
  Figures& with_label(std::string name, std::string value) {
    figures_.back().labels.emplace_back(std::move(name), std::move(value));
    return *this;
  }
  std::vector<http::Figure> take() { return std::move(figures_); }

 private:
  Figures& add(std::string name, std::string help, double value, Kind kind) {
    http::Figure figure;
    figure.name = std::move(name);
    figure.help = std::move(help);
    figure.value = value;
    figure.kind = kind;
    figures_.push_back(std::move(figure));
    return *this;
  }
  std::vector<http::Figure> figures_;
};

std::size_t open_files() {
  std::size_t count = 0;
  DIR* folder = ::opendir("/proc/self/fd");
  if (folder == nullptr) return 0;
  while (::readdir(folder) != nullptr) ++count;
  ::closedir(folder);
  constexpr std::size_t not_files = 3;  // ".", ".." and the folder itself
  return count - not_files;
}

// Seconds since 1970.
double start_time() {
  static const double began = [] {
    std::ifstream uptime_file{"/proc/uptime"};
    std::string text = read_file("/proc/self/stat").value_or("");
    text.erase(0, text.rfind(')') + 1);  // behind the name, which may hold anything
    std::istringstream fields{text};
    std::string skipped;
    constexpr int before = 19;  // proc(5): starttime is field 22, and 2 are gone
    for (int i = 0; i < before; ++i) fields >> skipped;
    double ticks = 0, uptime = 0;
    fields >> ticks;
    uptime_file >> uptime;
    const std::chrono::duration<double> now = std::chrono::system_clock::now().time_since_epoch();
    return now.count() - uptime + ticks / static_cast<double>(sysconf(_SC_CLK_TCK));
  }();
  return began;
}

// What every Prometheus client tells of its process, by the names that dashboards know.
void add_process(Figures& figures) {
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  std::ifstream memory{"/proc/self/statm"};
  double virtual_pages = 0, resident_pages = 0;
  memory >> virtual_pages >> resident_pages;
  const auto page = static_cast<double>(sysconf(_SC_PAGESIZE));
  figures
      .counter("process_cpu_seconds_total", "Total user and system CPU time",
               processor_time().count())
      .gauge("process_open_fds", "Open file descriptors", open_files())
      .gauge("process_max_fds", "Maximum open file descriptors", files.rlim_cur)
      .gauge("process_virtual_memory_bytes", "Virtual memory", virtual_pages * page)
      .gauge("process_resident_memory_bytes", "Resident memory", resident_pages * page)
      .gauge("process_start_time_seconds", "Process start time (Unix time)", start_time());
}

void add_sales(Figures& figures, const Sales& sales) {
  figures
      .counter("usher_tickets_offered_total", "Tickets put up for sale",
               sales.tickets_offered.load())
      .counter("usher_orders_placed_total", "Reservations", sales.orders_placed.load())
      .counter("usher_orders_paid_total", "Sales", sales.orders_paid.load())
      .counter("usher_orders_expired_total", "Reservations that were not paid in time",
               sales.orders_expired.load())
      .counter("usher_orders_cancelled_total", "Reservations cancelled by their buyers",
               sales.orders_cancelled.load())
      .counter("usher_payments_declined_total", "Charges that the gateway refused",
               sales.payments_declined.load())
      .counter("usher_payments_refunded_total", "Charges refunded", sales.payments_refunded.load())
      .counter("usher_accounts_created_total", "Sign-ups", sales.accounts.load());
}

void add_subscriptions(Figures& figures, const DeliveryParts& delivery,
                       const std::vector<SubscriptionRow>& rows, TimeMs now) {
  figures
      .counter("usher_deliveries_total", "Events delivered to subscription consumers",
               delivery.handed_out.load())
      .counter("usher_redeliveries_total", "Events redelivered to subscription consumers",
               delivery.handed_out_again.load());
  const auto of_each = [&](const char* name, const char* help, auto value_of) {
    for (const auto& row : rows)
      figures.gauge(name, help, value_of(row))
          .with_label("service", row.id.service)
          .with_label("subscription", row.id.name);
  };
  of_each("usher_subscription_unsettled",
          "Tickets and orders with an event awaiting delivery or acknowledgement",
          [](const SubscriptionRow& row) { return row.unsettled; });
  of_each("usher_subscription_behind", "Log records the subscription has not read yet",
          [](const SubscriptionRow& row) { return row.behind; });
  of_each("usher_subscription_oldest_seconds",
          "Age of the subscription's oldest unacknowledged event; 0 if none",
          [now](const SubscriptionRow& row) {
            return row.oldest_at == 0
                       ? 0
                       : static_cast<double>(std::max<TimeMs>(now - row.oldest_at, 0)) / 1'000;
          });
  of_each("usher_subscription_letters", "Dead letters of the subscription",
          [](const SubscriptionRow& row) { return row.state.letters.size(); });
}

void add_links(Figures& figures, const LinkFigures& links) {
  static constexpr std::array<const char*, SendQueue::kinds> kinds = {"raft", "answer", "ask"};
  for (const auto& peer : links.peers) {
    const auto with_node = [&] { figures.with_label("node", std::to_string(peer.node)); };
    figures.gauge("usher_link_up", "1 if the peer is connected", peer.has_session ? 1 : 0);
    with_node();
    figures.counter("usher_link_sessions_total", "Sessions established with the peer",
                    peer.sessions);
    with_node();
    figures.counter("usher_link_sent_bytes_total", "Bytes sent to the peer", peer.sent_bytes);
    with_node();
    figures.counter("usher_link_received_bytes_total", "Bytes received from the peer",
                    peer.received_bytes);
    with_node();
    figures.gauge("usher_link_ping_seconds", "Last round-trip time to the peer", peer.ping_s);
    with_node();
    for (std::size_t kind = 0; kind < kinds.size(); ++kind) {
      figures.counter("usher_link_dropped_frames_total",
                      "Frames dropped because the peer's send queue was full", peer.dropped[kind]);
      with_node();
      figures.with_label("kind", kinds[kind]);
    }
  }
  figures.counter("usher_link_strangers_total",
                  "Connections to the peer port that failed to authenticate", links.strangers);
}

void add_replicas(Figures& figures, const Runtime& runtime, const Gauges& g,
                  const ClusterWorries& worries) {
  const auto leaderless = std::count_if(runtime.leaders.begin(), runtime.leaders.end(),
                                        [](const auto& leader) { return leader.load() == 0; });
  const auto ahead_us = WallClock{}.now_us() - runtime.clock.now_us();
  figures.gauge("usher_node", "The number of this node in its cluster", runtime.cluster.self)
      .gauge("usher_shards_led", "Shards that this node leads", g.shards_led.load())
      .gauge("usher_shards_led_for_others",
             "Shards led by this node whose preferred leader is another node",
             g.shards_led_for_others.load())
      .counter("usher_shard_elections_total",
               "Elections won by this node, excluding leadership transfers", g.elections.load())
      .gauge("usher_shards_without_leader", "Shards with no leader known to this node", leaderless)
      .gauge("usher_shards_without_own_vote",
             "Shards in which this node should be a voter but is not yet", worries.votes_missing)
      .gauge("usher_replicated_entries_behind",
             "Log entries applied by another node but not yet by this one", worries.entries_behind)
      .counter("usher_shards_deposed_total", "Times this node lost or transferred shard leadership",
               g.shards_deposed.load())
      .counter("usher_shard_copies_total", "Snapshot transfers received", g.copies_taken.load())
      .gauge("usher_replicated_log_bytes", "Size of the log entries cached in memory for followers",
             g.replicated_log_bytes.load())
      .counter("usher_records_unlike_total",
               "Scrub failures: records that differ between replicas or are unreadable, and "
               "snapshots or rows that do not match the records",
               worries.records_unlike)
      .gauge("usher_vital_zones", "Zones whose failure would cause loss of quorum",
             worries.vital_zones)
      .gauge("usher_vital_nodes", "Nodes whose failure would currently cause loss of quorum",
             worries.vital_nodes)
      .gauge("usher_clock_ahead_seconds",
             "Offset of the local clock from cluster time; positive if ahead",
             static_cast<double>(ahead_us) / 1e6);
}

void add_commits(Figures& figures, const Gauges& g) {
  std::array<double, Gauges::commit_bounds_us.size()> seconds{};
  for (std::size_t i = 0; i < seconds.size(); ++i)
    seconds[i] = static_cast<double>(Gauges::commit_bounds_us[i]) / 1e6;
  figures.histogram("usher_commit_seconds", "Group commit duration (write and sync)",
                    static_cast<double>(g.commit_us.load()) / 1e6, seconds, g.commit_times);
  // Bucket i of the gauge holds 2^i to 2^(i+1) - 1 events.
  std::array<double, Gauges::commit_size_buckets - 1> events{};
  for (std::size_t i = 0; i < events.size(); ++i)
    events[i] = static_cast<double>((std::uint64_t{2} << i) - 1);
  figures.histogram("usher_commit_events", "Events per group commit",
                    static_cast<double>(g.committed_records.load()), events, g.commit_sizes);
}

}  // namespace

std::vector<http::Figure> node_figures(const Runtime& runtime, const MarketGauges& g,
                                       const Journal& journal, const Surroundings& around,
                                       const http::FrontStats& front, const Sales& sales,
                                       const std::vector<SubscriptionRow>& rows,
                                       const std::optional<LinkFigures>& links) {
  Figures figures;
  std::error_code unknown;
  const auto disk = std::filesystem::space(around.data, unknown);
  figures.gauge("usher_build_info", "Always 1; the label gives the running version", 1)
      .with_label("version", USHER_VERSION);
  for (std::size_t i = 0; i < Gauges::failure_kinds; ++i)
    figures
        .counter("usher_asks_failed_total",
                 "Actor requests that failed, excluding business rule rejections",
                 g.asks_failed[i].load())
        .with_label("reason", std::string{name_of(static_cast<Failure>(i))});
  figures.gauge("usher_active_aggregates", "Aggregates in memory", g.active_aggregates.load())
      .gauge("usher_asks_in_flight", "Actor requests awaiting a reply, across all mailboxes",
             g.asks_in_flight.load())
      .counter("usher_asks_total", "Actor requests", g.asks.load())
      .counter("usher_asks_forwarded_total",
               "Actor requests forwarded to a peer, including retries", g.asks_forwarded.load())
      .counter("usher_asks_of_peers_total", "Actor requests received from peers",
               g.asks_of_peers.load())
      .counter("usher_read_rounds_total", "Times that a shard confirmed its leadership for reads",
               g.read_rounds.load())
      .gauge("usher_asks_held", "Actor requests waiting for a shard leader", g.asks_held.load())
      .counter("usher_activations_total", "Aggregates loaded into memory", g.activations.load())
      .counter("usher_passivations_total", "Aggregates evicted from memory", g.passivations.load())
      .counter("usher_commits_total", "Group commits: one sync each", g.commits.load())
      .counter("usher_committed_appends_total", "Appends that became durable",
               g.committed_appends.load())
      .counter("usher_committed_records_total", "Events that became durable",
               g.committed_records.load())
      .counter("usher_commit_seconds_total", "Time in write and sync",
               static_cast<double>(g.commit_us.load()) / 1e6)
      .gauge("usher_append_queue", "Appends that wait for the next commit", g.append_queue.load())
      .counter("usher_appends_refused_total", "Appends with an old version or epoch",
               g.appends_refused.load())
      .gauge("usher_reminders_near", "Reminders held in memory", g.reminders_near.load())
      .gauge("usher_reminders_overdue", "Pending reminders that are at least two seconds overdue",
             g.reminders_overdue.load())
      .counter("usher_reminders_fired_total", "Reminders that became due", g.reminders_fired.load())
      .counter("usher_gateway_asked_total",
               "Payment gateway requests, including duplicates of queued ones",
               g.gateway_asked.load())
      .counter("usher_gateway_unknown_total", "Gateway requests with an unknown outcome",
               g.gateway_unknown.load())
      .counter("usher_gateway_misconfigured_total",
               "Gateway rejections caused by the shop's configuration; these block all payments",
               g.gateway_misconfigured.load())
      .gauge("usher_oldest_unsettled_payment_seconds",
             "Age of the oldest unresolved payment or refund; 0 if none",
             oldest_unsettled_s(runtime))
      .counter("usher_jobs_failed_total", "Worker jobs that threw an exception",
               g.jobs_failed.load())
      .counter("usher_jobs_given_up_total", "Worker jobs abandoned after a timeout",
               g.jobs_given_up.load())
      .counter("usher_failures_total", "Uncaught exceptions in actors and callbacks",
               g.failures.load())
      .gauge("usher_actor_failed", "1 if an essential actor has terminated; restart the node",
             g.actor_failed.load() ? 1 : 0)
      .gauge("usher_reader_queue", "Disk reads queued or running", g.reader_queue.load())
      .gauge("usher_inventory_bytes", "Memory used by the seats and sales of shows",
             g.inventory_bytes.load())
      .gauge("usher_search_index_bytes", "Memory used by the search index",
             g.search_index_bytes.load())
      .counter("usher_search_scans_total", "Searches that scanned the list instead of the index",
               g.search_scans.load())
      .gauge("usher_password_queue", "Password hashes queued or running", g.password_queue.load())
      .gauge("usher_gateway_queue", "Gateway requests queued or running", g.gateway_queue.load())
      .gauge("usher_shards", "Shards of this data directory", runtime.shards.count())
      .gauge("usher_journal_failed",
             "1 if the journal has failed and rejects writes; restart the node",
             g.journal_failed.load() ? 1 : 0)
      .counter("usher_disk_reads_failed_total",
               "Disk reads that failed with corruption or an I/O error",
               journal.store().failed_reads().count)
      .gauge("usher_journal_bytes", "Size of the store", journal.store().approximate_bytes())
      .gauge("usher_disk_free_bytes", "Available space on the data directory's file system",
             unknown ? 0 : disk.available)
      .gauge("usher_disk_bytes", "Capacity of the data directory's file system",
             unknown ? 0 : disk.capacity)
      .gauge("usher_changes_waiting", "Durable changes not yet applied to the tables",
             journal.store().changes_waiting())
      .gauge("usher_feed_end", "Sequence number of the last event", journal.feed_end())
      .gauge("usher_connections", "Open connections", front.connections)
      .gauge("usher_streams", "Open event streams", front.streams)
      .gauge("usher_held_bytes", "Memory held by partly received requests and unsent responses",
             front.held_bytes)
      .counter("usher_connections_refused_total", "Connections closed by a limit",
               front.connections_refused)
      .counter("usher_requests_refused_total", "Requests rejected by an HTTP server limit",
               front.requests_refused)
      .counter("usher_requests_timed_out_total", "Requests that timed out while being received",
               front.timed_out)
      .counter("usher_streams_overflowed_total",
               "Event streams closed because the client read too slowly", front.streams_overflowed)
      .gauge("usher_certificate_ends_seconds", "TLS certificate expiry (Unix time); 0 if none",
             around.certificate_ends_s)
      .gauge("usher_backup_taken_seconds",
             "Time of this node's latest backup (Unix time); 0 if none", around.backup_taken_s);
  add_subscriptions(figures, delivery_parts(runtime), rows, runtime.clock.now_ms());
  add_commits(figures, g);
  add_sales(figures, sales);
  add_process(figures);
  if (links) add_links(figures, *links);
  if (links) add_replicas(figures, runtime, g, around.cluster);
  return figures.take();
}

}  // namespace usher::cli
