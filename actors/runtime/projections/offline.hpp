// What an operator does to an application's data directory while no node serves it: opens it, if it
// is the application's; looks whether it is whole; makes anew what follows from its records.
#pragma once

#include <algorithm>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/projections/replay.hpp"
#include "persistence/journal.hpp"
#include "persistence/journal/copied_parts.hpp"
#include "persistence/journal/verify.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"

namespace usher {

template <class App>
std::expected<std::unique_ptr<RocksdbStore>, std::string> open_store_of(
    const std::filesystem::path& data, const RocksdbOptions& options) {
  auto store = RocksdbStore::open(data, options);
  if (!store) return store;
  if (auto checked = Journal::check_application(**store, App::application()); !checked)
    return std::unexpected(std::move(checked.error()));
  return store;
}

// The journal of a store, to read it. Null: nothing was ever written.
template <class App>
std::expected<std::unique_ptr<Journal>, std::string> open_journal_of(Store& store,
                                                                     JournalOptions options = {}) {
  const auto count = Journal::stored_shard_count(store);
  if (!count) return std::unexpected(count.error());
  if (!*count) return nullptr;
  options.shard_count = **count;
  options.version_cache_entries = 0;
  options.clock_us = [] { return CommitStamp{0}; };
  options.application = App::application();
  return Journal::open(store, options);
}

// The shards with the note keys::underived: whoever has begun to derive them anew did not finish.
inline std::expected<std::vector<ShardNumber>, std::string> underived_shards(const Store& store) {
  const auto count = Journal::stored_shard_count(store);
  if (!count) return std::unexpected(count.error());
  std::vector<ShardNumber> shards;
  for (ShardNumber shard = 0; shard < count->value_or(0); ++shard) {
    const auto note = store.get(Family::meta, keys::underived(shard));
    if (!note) return std::unexpected<std::string>("can't read the pending rebuild markers");
    if (*note) shards.push_back(shard);
  }
  return shards;
}

// Notes those that have half of a copy, which does not show any more once a new history has begun.
// Gives all that are underived. Before a journal is opened.
inline std::expected<std::vector<ShardNumber>, std::string> note_half_copies(Store& store) {
  const auto halves = half_copied(store);
  if (!halves)
    return std::unexpected<std::string>("can't read the state of partial snapshot transfers");
  WriteBatch notes;
  for (const ShardNumber shard : *halves) notes.put(Family::meta, keys::underived(shard), "");
  if (!halves->empty() && !store.write(notes))
    return std::unexpected<std::string>("a write failed");
  return underived_shards(store);
}

// Of a node that begins a new history with what it has: what had come of a copy from another node
// stands where other records will be. It goes, with all that was derived from it, in one write.
// `shard`: one of note_half_copies().
template <class App>
std::expected<void, std::string> drop_half_copy(Store& store, const Journal& journal,
                                                ShardNumber shard) {
  constexpr std::size_t page_records = 1'000;
  const std::unexpected failed{"the partial snapshot transfer of shard " + std::to_string(shard) +
                               " can't be rolled back"};
  const Offset end = journal.shard_end(shard);
  ReplayOf<App> replay;
  for (Offset next = 0; next < end;) {
    const auto records =
        journal.read_shard(shard, next, std::min<Offset>(page_records, end - next));
    if (!records || records->empty()) return failed;
    for (const Record& record : *records) replay.see(record);
    next += records->size();
  }
  WriteBatch batch = replay.rebuild_shard(store, shard);
  if (!replay.findings().empty() || !erase_parts(store, shard, end, batch) || !store.write(batch))
    return failed;
  return {};
}

using OfflineProgress = std::function<void(std::uint64_t done, std::uint64_t all)>;

// All that is wrong with the records and with what follows from them. `replay` is a new one, and
// has counted them afterwards.
template <class App>
VerifyReport verify_all(
    const RocksdbStore& store, ReplayOf<App>& replay,
    OfflineProgress progress = [](std::uint64_t, std::uint64_t) {}) {
  VerifyOptions options;
  options.visit = [&](const Record& record) { replay.see(record); };
  options.shard_done = [&](ShardNumber shard) { replay.finish_shard(store, shard); };
  options.progress = std::move(progress);
  auto report = verify(store, options);
  // What was promised and is no record: a write that only begins an epoch, the bound itself.
  if (store.loss() && report.is_clean())
    report.findings.push_back({std::nullopt, std::nullopt, *store.loss()});
  for (const auto& finding : replay.findings()) report.findings.push_back(finding);
  return report;
}

// Nothing can be derived anew of a shard that has half of a copy, and the rest brings only what has
// changed. Why the store must be left as it is; nullopt: it need not.
inline std::optional<std::string> why_not_derivable(const Store& store) {
  const auto halves = half_copied(store);
  if (!halves) return "the shard tails can't be read: see `usher verify`";
  if (halves->empty()) return std::nullopt;
  return "shard " + std::to_string(halves->front()) +
         " has an incomplete snapshot transfer or log entry: start this node and let it catch up "
         "first. If it does not start, replace it";
}

// Gives the number of records. What kept a shard from being rebuilt is in replay.findings(): a
// shard of whose records one is damaged keeps what was derived when it was not.
template <class App>
std::expected<std::uint64_t, std::string> rebuild_all(
    Store& store, ReplayOf<App>& replay,
    OfflineProgress progress = [](std::uint64_t, std::uint64_t) {}) {
  // What can't be read can't be thrown away either, and would stay beside what is made.
  if (const auto damage = store.damage())
    return std::unexpected("nothing was rebuilt, because a table is damaged: " + *damage +
                           ". If the events are intact, `usher rebuild DATA --shards N --to NEW` "
                           "copies them to a new directory; if not, restore a backup");
  if (const auto why = why_not_derivable(store))
    return std::unexpected("nothing was rebuilt, because " + *why);
  bool written = true;
  VerifyOptions options;
  options.visit = [&](const Record& record) { replay.see(record); };
  options.records_missed = [&](ShardNumber shard) { replay.miss_records(shard); };
  options.shard_done = [&](ShardNumber shard) {
    written = written && store.write(replay.rebuild_shard(store, shard)).has_value();
  };
  options.progress = std::move(progress);
  const auto report = verify(store, options);
  if (!written)
    return std::unexpected(
        std::string{"a write failed; derived data may be incomplete: run the command again"});
  return report.records;
}

}  // namespace usher
