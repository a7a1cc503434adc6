// The age of a restored backup that had no treasury in which to record it.
#pragma once

#include "actors/market/core/answers.hpp"
#include "persistence/journal.hpp"

namespace usher {

// The time of the shard's last record from before the restore, or 0 if it has none. It blocks on
// the disk.
[[nodiscard]] Answered<TimeMs> read_backup_time(const Journal& journal, ShardNumber shard);

}  // namespace usher
