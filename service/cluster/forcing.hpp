// A cluster whose majority is lost for good goes on with one node (`usher cluster force`; etcd's
// --force-new-cluster). The running node only writes down what it is to be, and ends. Its next
// start makes it so, before anything else uses the store: a new cluster with a new history, as
// behind a restored backup, in which it alone has a vote (docs/decisions/0034).
#pragma once

#include <expected>
#include <filesystem>
#include <string>

#include "persistence/rocksdb/rocksdb_store.hpp"

namespace usher {

// Does nothing unless the node of that directory was forced. Whatever happens meanwhile, the next
// call finishes it. `begin`: what the application does to a restored store. An error in words.
[[nodiscard]] std::expected<void, std::string> finish_forcing(const std::filesystem::path& data,
                                                              const RocksdbOptions& options,
                                                              const RocksdbStore::Begin& begin);

}  // namespace usher
