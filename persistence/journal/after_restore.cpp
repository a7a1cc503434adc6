#include "persistence/journal/after_restore.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace usher {

std::expected<void, StorageError> begin_after_restore(Journal& journal, Epoch first) {
  if (!journal.holds_all()) return std::unexpected(StorageError::not_held);
  std::vector<LogPlace> ends, begun;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    const LogPlace end = journal.log_end(shard);
    ends.push_back(end);
    // That what waits counts is on the disk only with an entry behind it.
    if (end.term < first || end != journal.applied_end(shard))
      begun.push_back({shard, end.index + 1, std::max(end.term + 1, first)});
  }
  journal.apply(ends);
  Journal::Turn turn = journal.prepare_epochs(begun);
  if (const auto logged = journal.log(turn); !logged) return logged;
  journal.apply(std::move(turn));
  return {};
}

std::expected<void, std::string> begin_after_restore(Store& store) {
  const auto shards = Journal::stored_shard_count(store);
  if (!shards) return std::unexpected(shards.error());
  if (!*shards) return {};  // nothing was ever written
  JournalOptions options;
  options.shard_count = **shards;
  options.version_cache_entries = 0;
  options.clock_us = [] { return CommitStamp{0}; };
  const auto journal = Journal::open(store, options);
  if (!journal) return std::unexpected(journal.error());
  if (!begin_after_restore(**journal)) return std::unexpected<std::string>("a write failed");
  return {};
}

}  // namespace usher
