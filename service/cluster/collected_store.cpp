#include "service/cluster/collected_store.hpp"

#include <chrono>
#include <thread>

#include "actors/runtime/replication/replica_export.hpp"
#include "persistence/rocksdb/unfinished_directory.hpp"
#include "persistence/wal/dropped_shards.hpp"

namespace usher {
namespace {

// Long enough for an election, or for a moved replica to become readable.
constexpr std::chrono::seconds backup_quorum_wait{5};
constexpr std::chrono::milliseconds backup_quorum_pause{250};

// It runs beside the node's own store, which the memory budget is meant for.
RocksdbOptions collected_options() {
  RocksdbOptions options;
  options.block_cache_bytes = 16 << 20;
  options.write_buffer_bytes = 16 << 20;
  options.write_buffers_bytes = 48 << 20;
  options.open_files_max = 64;
  return options;
}

}  // namespace

bool needs_collecting(const Runtime& runtime) {
  return runtime.forwarding && (runtime.directory.is_placed() || !runtime.journal.has_feed());
}

std::expected<std::unique_ptr<RocksdbStore>, std::string> collect_store(
    const Runtime& runtime, const ShardSources& sources, const std::filesystem::path& folder) {
  const RocksdbOptions options = collected_options();
  auto store = RocksdbStore::open(folder, options);
  if (!store)
    return std::unexpected(store.error() + ". " + folder.string() +
                           " is only a working copy: delete it unless it is in use");
  const auto is_usable = is_continued_by(**store, sources);
  if (!is_usable) return std::unexpected(is_usable.error());
  if (!*is_usable || (*store)->damage()) {
    store->reset();
    std::error_code failed;
    std::filesystem::remove_all(folder, failed);
    if (failed) return std::unexpected("can't delete " + folder.string() + ": " + failed.message());
    store = RocksdbStore::open(folder, options);
    if (!store) return store;
  }
  const auto collected = collect_shards(**store, sources, runtime.journal, runtime.derive_copied,
                                        [&]() -> std::string {
                                          if (runtime.gauges.is_stopping)
                                            return "the node is shutting down";
                                          return fault_of_room(folder, options.write_buffers_bytes);
                                        });
  if (!collected) return std::unexpected(collected.error());
  return store;
}

std::expected<BackupMade, std::string> back_up_cluster(const Runtime& runtime,
                                                       const std::filesystem::path& backups,
                                                       unsigned kept_max) {
  if (std::string fault = fault_of_disk(backups); !fault.empty()) return std::unexpected(fault);
  const auto deadline = std::chrono::steady_clock::now() + backup_quorum_wait;
  auto sources = consistent_cut(runtime);
  while (sources && !missing_shards(*sources).empty()) {
    if (std::chrono::steady_clock::now() > deadline || runtime.gauges.is_stopping)
      return std::unexpected("no quorum confirms shards " + shard_ranges(missing_shards(*sources)) +
                             ", so the backup would be incomplete: see `usher cluster status`");
    std::this_thread::sleep_for(backup_quorum_pause);
    sources = consistent_cut(runtime);
  }
  if (!sources) return std::unexpected("the backup failed: " + sources.error());
  const auto store = collect_store(runtime, *sources, backups / "collected");
  if (!store) return std::unexpected("the backup failed: " + store.error());
  return (*store)->backup(backups, kept_max);
}

}  // namespace usher
