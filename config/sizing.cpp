#include "config/sizing.hpp"

#include <algorithm>
#include <format>

#include "base/scheduler_threads.hpp"
#include "config/units.hpp"

namespace usher {
namespace {

constexpr std::uint64_t mib = 1ULL << 20;

// Beside tables and connections: standard streams, locks, event loops, logs, the manifest, the
// tables that a flush or a compaction is writing, a backup.
constexpr std::size_t files_for_the_rest = 128;
constexpr std::size_t files_of_io_thread = 3;
constexpr std::size_t files_of_cluster = 64;  // links, and strangers at their port
constexpr std::size_t tables_min = 64;
constexpr std::size_t tables_max = 1'000;
constexpr std::size_t connections_min = 32;
constexpr std::size_t share_of_webhooks = 8;  // of what is left, at most

// What clients make the node hold, whatever else it needs.
constexpr std::uint64_t share_of_clients = 16;  // 1/16
constexpr std::uint64_t client_bytes_max = 1'024 * mib;

// Shares of the memory. Together with what a node takes anyway (about 64 MiB), what requests take
// while they are answered, and a start that reads its log, they stay below one half.
constexpr std::uint64_t share_of_cache = 32;          // 1/32
constexpr std::uint64_t share_of_write_buffers = 16;  // of all families together
constexpr std::uint64_t share_of_log = 16;            // a start has it in memory twice
constexpr std::uint64_t share_of_snapshots = 64;
// A shop whose nodes were all killed sells again when a majority has read its logs.
constexpr std::uint64_t log_bytes_alone = 24 * mib;
constexpr std::uint64_t log_bytes_in_cluster = 16 * mib;
constexpr std::uint64_t share_of_kept_log = 16;
constexpr std::uint64_t share_of_aggregates = 8;
constexpr std::uint64_t aggregate_bytes = 2'048;
constexpr std::uint64_t aggregates_max = 400'000;
// In addition to that half, and used only as far as there are tickets for sale.
constexpr std::uint64_t share_of_search_index = 6;
constexpr std::uint64_t search_index_bytes_max = 4'096 * mib;
constexpr std::uint64_t memory_wanted_min = 128 * mib;
constexpr std::uint64_t share_of_password_hashes = 8;
constexpr std::uint64_t memory_per_reader = 256 * mib;
constexpr std::uint64_t pool_threads_max = 256;

// Of a machine that doesn't say, assume enough.
std::uint64_t memory_of(const Machine& machine) {
  return machine.memory_bytes != 0 ? machine.memory_bytes : 1ULL << 40;
}

std::size_t part(std::uint64_t memory, std::uint64_t share, std::uint64_t most) {
  return static_cast<std::size_t>(std::clamp(memory / share, 4 * mib, most));
}

void size_memory(Sized& sized, const Machine& machine) {
  const std::uint64_t memory = memory_of(machine);
  auto& held_bytes = sized.config.limits.held_bytes_max;
  if (held_bytes == 0) held_bytes = part(memory, share_of_clients, client_bytes_max);
  auto& index_bytes = sized.config.readers.search_index_bytes_max;
  if (index_bytes == 0) index_bytes = part(memory, share_of_search_index, search_index_bytes_max);
  auto& journal = sized.config.journal;
  if (journal.block_cache_bytes == 0)
    journal.block_cache_bytes = part(memory, share_of_cache, 16 * mib);
  if (journal.snapshot_cache_bytes == 0)
    journal.snapshot_cache_bytes = part(memory, share_of_snapshots, 16 * mib);
  if (journal.write_buffers_bytes == 0)
    journal.write_buffers_bytes = part(memory, share_of_write_buffers, 256 * mib);
  const auto log_bytes = sized.config.cluster.is_on() ? log_bytes_in_cluster : log_bytes_alone;
  if (journal.wal_bytes_max == 0) journal.wal_bytes_max = part(memory, share_of_log, log_bytes);
  for (auto* bytes :
       {&journal.block_cache_bytes, &journal.write_buffers_bytes, &journal.wal_bytes_max})
    *bytes = std::max<std::size_t>(*bytes, mib);
  journal.write_buffer_bytes = std::min(journal.write_buffer_bytes, journal.write_buffers_bytes);
  auto& cluster = sized.config.cluster;
  if (cluster.is_on() && cluster.log_bytes_max == 0)
    cluster.log_bytes_max = part(memory, share_of_kept_log, 64 * mib);
  auto& aggregates = sized.config.actors.active_aggregates_max;
  if (aggregates == 0)
    aggregates = static_cast<std::size_t>(std::clamp<std::uint64_t>(
        memory / share_of_aggregates / aggregate_bytes, 1'024, aggregates_max));
  const std::string where =
      machine.is_memory_limited ? "the process memory limit is " : "this machine's memory is ";
  const std::uint64_t taken = journal.block_cache_bytes + journal.write_buffers_bytes +
                              2 * journal.wal_bytes_max + aggregates * aggregate_bytes +
                              2 * cluster.log_bytes_max + index_bytes +
                              journal.snapshot_cache_bytes;
  if (machine.is_memory_limited)
    sized.remarks.push_back(std::format(
        "{}{}: {} for the block cache, {} for write buffers, and at most {} aggregates in memory",
        where, size_text(static_cast<std::int64_t>(memory / mib * mib)),
        size_text(static_cast<std::int64_t>(journal.block_cache_bytes / mib * mib)),
        size_text(static_cast<std::int64_t>(journal.write_buffers_bytes / mib * mib)), aggregates));
  if (taken > memory / 4 * 3 || memory < memory_wanted_min)
    sized.remarks.push_back(where + size_text(static_cast<std::int64_t>(memory / mib * mib)) +
                            ", which may not be enough for the [journal] and [actors] settings");
}

// Threads beyond the processors that a container may use take its time from each other, and when it
// is used up all of them stand still.
void size_threads(Config& config, const Machine& machine) {
  if (config.server.io_threads == 0) config.server.io_threads = machine.processors;
  if (config.actors.scheduler_threads == 0)
    config.actors.scheduler_threads = scheduler_threads_for(machine.processors);
}

void size_pools(Config& config, const Machine& machine) {
  const auto threads = [](std::uint64_t by_cores, std::uint64_t by_memory, std::uint64_t least) {
    return std::clamp(std::min(by_cores, by_memory), least, pool_threads_max);
  };
  const std::uint64_t memory = memory_of(machine);
  auto& accounts = config.accounts;
  const std::uint64_t hash_bytes = 128 * accounts.scrypt_n * accounts.scrypt_r;  // RFC 7914
  if (accounts.password_workers == 0)
    accounts.password_workers =
        threads(machine.processors * 3 / 4, memory / share_of_password_hashes / hash_bytes, 1);
  if (config.readers.threads == 0)
    config.readers.threads = threads(machine.processors / 2, memory / memory_per_reader, 2);
}

std::expected<void, std::string> size_files(Sized& sized, const Machine& machine) {
  auto& limits = sized.config.limits;
  const std::size_t most = machine.open_files_max;
  std::size_t rest = files_for_the_rest + sized.config.payments.workers +
                     files_of_io_thread * sized.config.server.io_threads +
                     (sized.config.cluster.is_on() ? files_of_cluster : 0);
  const std::size_t least = rest + tables_min + connections_min;
  if (most < least)
    return std::unexpected(
        std::format("the limit of open files is {}, and a node needs {} at least: raise it (ulimit "
                    "-n, LimitNOFILE=)",
                    most, least));
  auto& webhooks = sized.config.webhooks.workers;
  webhooks = std::clamp<std::size_t>((most - least) / share_of_webhooks, 1, webhooks);
  rest += webhooks;
  sized.files.tables = std::clamp((most - rest) / 4, tables_min, tables_max);
  sized.files.connections = most - rest - sized.files.tables;
  if (limits.connections_max <= sized.files.connections) return {};
  const std::size_t wanted = limits.connections_max;
  limits.connections_max = sized.files.connections;
  // One address must not be able to take all of them.
  limits.connections_per_client_max =
      std::min(limits.connections_per_client_max, limits.connections_max * 3 / 4);
  sized.remarks.push_back(
      std::format("the limit of open files is {}: at most {} connections instead of {} "
                  "(limits.connections_max); the rest is reserved for the store",
                  most, limits.connections_max, wanted));
  return {};
}

}  // namespace

std::expected<Sized, std::string> size_to(Config config, const Machine& machine) {
  Sized sized;
  sized.config = std::move(config);
  size_memory(sized, machine);
  size_threads(sized.config, machine);
  size_pools(sized.config, machine);
  if (auto files = size_files(sized, machine); !files) return std::unexpected(files.error());
  // Streams stay open, so they must leave connections for other requests.
  auto& limits = sized.config.limits;
  limits.streams_max = std::min(limits.streams_max, limits.connections_max * 3 / 4);
  return sized;
}

}  // namespace usher
