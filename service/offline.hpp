// What an operator does to an application's data directory while nobody serves it, as commands:
// each says what came out, and gives the exit status: 1 when it failed or found something wrong.
#pragma once

#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>

#include "actors/runtime/projections/offline.hpp"
#include "persistence/journal/kept_rows.hpp"
#include "persistence/wal/dropped_shards.hpp"
#include "service/process/output.hpp"
#include "service/process/progress.hpp"

namespace usher {

// The store, if it is the application's; null after saying why not.
template <class App>
std::unique_ptr<RocksdbStore> open_ours(const std::filesystem::path& data,
                                        const RocksdbOptions& options) {
  auto store = open_store_of<App>(data, options);
  if (store) return *std::move(store);
  fail(store.error());
  return nullptr;
}

// Until this process ends no other one writes there: that would look like damage, and a service
// manager may start a node at any time. False: one does already.
[[nodiscard]] bool keep_writers_out(const std::filesystem::path& data);

template <class App>
std::unique_ptr<RocksdbStore> open_to_look(const std::filesystem::path& data) {
  if (!keep_writers_out(data))
    return fail(data.string() + " is in use: stop its node first"), nullptr;
  RocksdbOptions options;
  options.read_only = true;
  return open_ours<App>(data, options);
}

// To change what is there. Only who serves makes a directory: here a name that leads nowhere is a
// mistake.
template <class App>
std::unique_ptr<RocksdbStore> open_to_change(const std::filesystem::path& data) {
  RocksdbOptions options;
  options.create_if_missing = false;
  return open_ours<App>(data, options);
}

// What was found, then one line with `counted`: what the application has in it.
[[nodiscard]] std::string text_of(const VerifyReport& report, const ReplayCounts& counts,
                                  const std::string& counted);

// Checks every record, and that replaying them gives what is stored. `text(report, counts)` is
// printed. `against`: another replica's directory, to be compared with; empty: none.
template <class App, class Text>
int verify_directory(const std::filesystem::path& data, const std::filesystem::path& against,
                     Text text) {
  std::error_code ignored;
  if (!against.empty() && std::filesystem::equivalent(data, against, ignored))
    return fail("--against names the same directory: specify another node's data directory");
  const auto store = open_to_look<App>(data);
  if (!store) return 1;
  const auto other = against.empty() ? nullptr : open_to_look<App>(against);
  if (!against.empty() && !other) return 1;
  ReplayOf<App> replay;
  Progress progress{"verify"};
  auto report = verify_all(*store, replay,
                           [&](std::uint64_t done, std::uint64_t all) { progress.at(done, all); });
  if (const auto damage = store->damage())
    report.findings.push_back({{}, {}, "a table is damaged: " + *damage});
  if (other) {
    report.replicas = compare_replicas(*store, *other);
    for (const auto& finding : report.replicas->findings) report.findings.push_back(finding);
  }
  return print_only(text(report, replay.counts()), report.is_clean() ? 0 : 1);
}

// Makes anew what follows from the records: rows, reminders, snapshots.
template <class App>
int rebuild_directory(const std::filesystem::path& data) {
  const auto store = open_to_change<App>(data);
  if (!store) return 1;
  ReplayOf<App> replay;
  Progress progress{"rebuild"};
  const auto records = rebuild_all(
      *store, replay, [&](std::uint64_t done, std::uint64_t all) { progress.at(done, all); });
  if (!records) return fail(records.error());
  for (const auto& finding : replay.findings())
    std::fprintf(stderr, "%s\n", text_of(finding).c_str());
  const auto& counts = replay.counts();
  return print_only("rebuilt " + std::to_string(counts.rows) + " rows, " +
                        std::to_string(counts.reminders) + " reminders and " +
                        std::to_string(counts.snapshots) + " snapshots from " +
                        std::to_string(*records) + " records\n",
                    replay.findings().empty() ? 0 : 1);
}

// Throws away what is read of the records: rows and snapshots, all or nothing. The next start makes
// them again (open_data in serving.hpp).
template <class App>
int forget_directory(const std::filesystem::path& data) {
  const auto store = open_to_change<App>(data);
  if (!store) return 1;
  if (const auto why = why_not_derivable(*store))
    return fail("nothing was deleted, because " + *why);
  WriteBatch batch;
  for (const auto family : {Family::views, Family::snapshots}) {
    // Kept rows, such as the cluster's metadata, cannot be derived again.
    const std::string end = family == Family::views ? keys::row_prefix(kept_views_from, {}) : "";
    const auto entry = store->scan(family, {{}, end});
    for (; entry->valid(); entry->next()) batch.erase(family, std::string{entry->key()});
    // Half of it would stay, and count for all that there is.
    if (entry->error())
      return fail("a read failed: nothing was deleted; run `rebuild` to recreate the derived data");
  }
  const std::size_t entries = batch.puts.size();
  const auto shards = shards_held_by(*store);
  if (!shards) return fail("a read failed: nothing was deleted");
  for (const ShardNumber shard : *shards) batch.put(Family::meta, keys::underived(shard), "");
  if (!store->write(batch)) return fail("a write failed");
  return print_only("deleted " + std::to_string(entries) + " entries\n");
}

}  // namespace usher
