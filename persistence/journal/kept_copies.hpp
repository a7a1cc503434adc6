// Kept rows (kept_rows.hpp) as they travel with a copy of their shard's records, since no record
// gives them again: keys and values in turns.
#pragma once

#include <expected>
#include <string>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

// Those of one shard, as they are now. Reads the disk.
[[nodiscard]] std::expected<std::vector<std::string>, StorageError> read_kept_rows(
    const Store& store, ShardNumber shard);

// Adds them to what a copy brings. One that is here and no longer there stays: nobody looks at it.
// False: they are not such rows.
[[nodiscard]] bool put_kept_rows(ShardNumber shard, const std::vector<std::string>& rows,
                                 WriteBatch& changes);

}  // namespace usher
