// The data directories that an export reads: of one stopped node, or of several of one cluster.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/currency.hpp"
#include "persistence/journal.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"

namespace usher::cli {

struct ExportedDirectory {
  std::unique_ptr<RocksdbStore> store;
  std::unique_ptr<Journal> journal;
};

struct StoppedNodes {
  std::vector<ExportedDirectory> directories;  // those that have a journal
  Currency currency = usd;
};

// Opens them read-only. After a failure it has said why on standard error.
[[nodiscard]] std::optional<StoppedNodes> open_stopped_nodes(const std::vector<std::string>& paths);
// Says that the directories lack these shards. Gives 1.
int fail_for_missing(const ShardSet& shards);

}  // namespace usher::cli
