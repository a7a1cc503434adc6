// Reads the logs of several shards as one sequence, ordered by commit time and within a shard by
// offset. Replicas read parts, and the node that asked merges them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/runtime/shard_scan.hpp"
#include "base/bytes.hpp"

namespace usher {

using LogPosition = std::vector<Offset>;  // by shard: the number of records before it

[[nodiscard]] FeedSeq records_before(const LogPosition& position);
[[nodiscard]] bool is_at_or_before(const LogPosition& a, const LogPosition& b);

inline constexpr std::size_t log_page_records_max = 4'096;
inline constexpr std::size_t log_part_bytes_max = 2 << 20;  // its last record may exceed this

struct LogRange {
  LogPosition after;
  LogPosition until = {};  // empty: the end of each shard
  std::size_t limit = 0;   // records; 0 reads only the ends
};

struct LogPage {
  // A record's seq is records_before() of the position after it.
  std::vector<FeedRecord> records;
  LogPosition ends;  // of the replicas that answered; 0 for a shard that no part covers
  bool has_more = false;
};

void put_log_record(ByteWriter& out, const Record& record);
[[nodiscard]] Record get_log_record(ByteReader& in);  // fails `in` if it is malformed

// Blocks on the disk, unless there is nothing to read. nullopt: a read failed.
[[nodiscard]] std::optional<std::string> read_log_part(const Journal& journal,
                                                       const ShardSet& shards,
                                                       const LogRange& range);
// Pure. nullopt: a part is malformed, or its records do not continue `range.after` without a gap.
[[nodiscard]] std::optional<LogPage> merge_log_parts(const std::vector<std::string>& parts,
                                                     const LogRange& range);

}  // namespace usher
