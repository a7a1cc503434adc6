// Reads a shard's log in batches of bounded size, however large its records are.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

inline constexpr std::size_t log_batch_bytes_max = 4 << 20;  // its last record may exceed this

// Looks at up to `records_max` records, and leaves out those that are not `wanted`. The next batch
// begins after the last record of this one, which may be unwanted. Empty only if the log ends
// before `from`. nullopt: the read failed. Blocks on the disk.
[[nodiscard]] inline std::optional<std::vector<Record>> read_log_batch(
    const Journal& journal, ShardNumber shard, Offset from, std::size_t records_max,
    Journal::RecordFilter wanted = [](std::uint16_t, std::string_view) { return true; }) {
  const Offset end = journal.shard_end(shard);
  if (!journal.holds(shard)) return std::nullopt;
  if (from >= end) return std::vector<Record>{};
  // During a snapshot transfer, the store has records beyond the end.
  const Offset until = from + std::min<Offset>(end - from, records_max);
  auto records = journal.read_wanted(shard, from, until, log_batch_bytes_max, wanted);
  return records ? std::optional{*std::move(records)} : std::nullopt;
}

}  // namespace usher
