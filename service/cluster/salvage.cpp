#include "service/cluster/salvage.hpp"

#include <algorithm>
#include <format>
#include <vector>

#include "actors/runtime/replication/replica_export.hpp"
#include "http/front/json.hpp"
#include "persistence/wal/dropped_shards.hpp"
#include "service/cluster/collected_store.hpp"

namespace usher {
namespace {

// A folder may hold backups of another shop, or of a history that a restore has abandoned.
std::expected<void, std::string> check_same_history(const Journal& backup,
                                                    const ShardSources& survivors) {
  for (ShardNumber shard = 0; shard < backup.shard_count(); ++shard) {
    const Offset common =
        survivors[shard] ? std::min(survivors[shard]->end.next, backup.shard_end(shard)) : 0;
    if (common == 0) continue;
    // A deposed leader's log may end in entries that a later term replaced.
    const bool may_be_deposed = survivors[shard]->end.epoch < backup.log_end(shard).term;
    const Offset offset = may_be_deposed ? 0 : common - 1;
    const auto ours = survivors[shard]->read(offset);
    const auto theirs = read_logged(backup, shard, offset, offset + 1);
    if (!ours || !theirs) return std::unexpected(ours ? theirs.error() : ours.error());
    if (ours->empty() || theirs->empty() || ours->front() != theirs->front())
      return std::unexpected(
          std::format("the latest backup differs from shard {} of this cluster, so it belongs to "
                      "another shop or history. Move its folder aside, remove it with `usher "
                      "backup remove`, or restore all nodes from it",
                      shard));
  }
  return {};
}

std::expected<void, std::string> collect_with_backup(const Runtime& runtime,
                                                     const SalvagePlan& plan,
                                                     const std::filesystem::path& scratch,
                                                     const std::filesystem::path& into) {
  ShardSources sources = plan.survivors;
  const auto collect = [&] {
    return collect_store(runtime, sources, into).transform([](const auto&) {});
  };
  if (!plan.backup) return collect();

  const auto restored =
      RocksdbStore::restore(plan.backups, scratch, plan.backup->number,
                            [](Store&) { return std::expected<void, std::string>{}; });
  if (!restored) return std::unexpected(restored.error());
  const auto store = RocksdbStore::open(scratch);
  if (!store) return std::unexpected(store.error());
  JournalOptions options;
  options.shard_count = runtime.journal.shard_count();
  options.version_cache_entries = 0;
  options.clock_us = [] { return CommitStamp{0}; };
  const auto backup = Journal::open(**store, options);
  if (!backup) return std::unexpected("the latest backup can't be used: " + backup.error());
  if (auto checked = check_same_history(**backup, sources); !checked) return checked;
  for (ShardNumber shard = 0; shard < options.shard_count; ++shard)
    keep_most_advanced(sources[shard], local_source(**backup, shard));
  return collect();
}

bool is_ahead_somewhere(const BackupInfo& backup, const ShardSources& survivors) {
  if (backup.shard_ends.size() != survivors.size()) return false;
  for (std::size_t shard = 0; shard < survivors.size(); ++shard)
    if (backup.shard_ends[shard] > survivors[shard]->end.next) return true;
  return false;
}

}  // namespace

std::filesystem::path salvaged_store(const std::filesystem::path& data) {
  return data / "salvaged";
}

std::expected<SalvagePlan, std::string> plan_salvage(const Runtime& runtime,
                                                     const std::filesystem::path& backups) {
  SalvagePlan plan{cluster_sources(runtime, ExportScope::surviving), backups, {}, {}};
  std::uint64_t records = 0;
  for (const auto& source : plan.survivors) records += source ? source->end.next : 0;
  plan.loss = std::format("the reachable nodes have {} records. ", records);
  if (!backups.empty())
    for (const auto& each : RocksdbStore::backups_in(backups).value_or(std::vector<BackupInfo>{}))
      if (each.is_whole) plan.backup = each;
  if (const ShardSet lost = missing_shards(plan.survivors); !lost.empty()) {
    if (!plan.backup)
      return std::unexpected(
          "no reachable node has shards " + shard_ranges(lost) + ": start a node that has them" +
          (backups.empty() ? "" : ", or copy a backup folder to " + backups.string()));
    plan.loss += std::format("Shards {} have no replica left and go back to backup {} of {}. ",
                             shard_ranges(lost), plan.backup->number,
                             http::iso_time(plan.backup->taken_s * 1'000));
  } else if (plan.backup && is_ahead_somewhere(*plan.backup, plan.survivors)) {
    plan.loss += std::format("Backup {} replaces the replicas that are older than it. ",
                             plan.backup->number);
  } else {
    plan.backup.reset();
  }
  plan.loss +=
      "Keep clients away, and stop the other survivors once this node has copied their shards. Any "
      "later writes that other nodes acknowledged will be lost";
  return plan;
}

std::expected<void, std::string> salvage(const Runtime& runtime, const SalvagePlan& plan,
                                         const std::filesystem::path& data) {
  const auto scratch = data / "salvaged-backup";
  std::error_code ignored;
  std::filesystem::remove_all(scratch, ignored);
  const auto collected = collect_with_backup(runtime, plan, scratch, salvaged_store(data));
  std::filesystem::remove_all(scratch, ignored);
  if (!collected) std::filesystem::remove_all(salvaged_store(data), ignored);
  return collected;
}

}  // namespace usher
