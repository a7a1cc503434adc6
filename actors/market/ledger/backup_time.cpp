#include "actors/market/ledger/backup_time.hpp"

#include "persistence/journal/after_restore.hpp"

namespace usher {

// A binary search, because the epochs of a shard's records never fall.
Answered<TimeMs> read_backup_time(const Journal& journal, ShardNumber shard) {
  TimeMs last = 0;
  for (Offset from = 0, until = journal.shard_end(shard); from < until;) {
    const Offset middle = from + (until - from) / 2;
    const auto records = journal.read_shard(shard, middle, 1);
    if (!records || records->empty()) return failed_with(Failure::unavailable);
    if (records->front().epoch >= epochs_after_loss) {
      until = middle;
    } else {
      last = records->front().time / 1'000;
      from = middle + 1;
    }
  }
  return last;
}

}  // namespace usher
