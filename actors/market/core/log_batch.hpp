// Reads a shard's log in batches of bounded size, however large its records are.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "persistence/journal.hpp"
#include "persistence/journal/record_codec.hpp"

namespace usher {

inline constexpr std::size_t log_batch_bytes_max = 4 << 20;  // its last record may exceed this

// Empty only if the log ends before `from`. nullopt: the read failed. Blocks on the disk.
[[nodiscard]] inline std::optional<std::vector<Record>> read_log_batch(const Journal& journal,
                                                                       ShardNumber shard,
                                                                       Offset from,
                                                                       std::size_t records_max) {
  const Offset end = journal.shard_end(shard);
  if (!journal.holds(shard)) return std::nullopt;
  std::vector<Record> records;
  if (from >= end) return records;
  // During a snapshot transfer, the store has records beyond the end.
  const Offset until = from + std::min<Offset>(end - from, records_max);
  const auto stored = journal.read_bytes(shard, from, until, log_batch_bytes_max);
  if (!stored || stored->empty()) return std::nullopt;
  records.reserve(stored->size());
  for (const std::string& bytes : *stored) {
    auto record = decode_record(bytes, shard, from + records.size());
    if (!record) return std::nullopt;
    records.push_back(*std::move(record));
  }
  return records;
}

}  // namespace usher
