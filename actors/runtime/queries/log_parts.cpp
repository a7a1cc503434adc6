// A replica's side of log_pages.hpp.
#include <algorithm>
#include <utility>

#include "actors/runtime/queries/log_pages.hpp"
#include "actors/runtime/queries/log_run.hpp"

namespace usher {

// A part: the number of shards; each shard and its end; true and a record, repeated; false;
// has_more.
std::optional<std::string> read_log_part(const Journal& journal, const ShardSet& shards,
                                         const LogRange& range) {
  constexpr std::size_t buffer_min = 16, buffer_max = 256;
  const std::size_t buffer = std::clamp(range.limit / shards.size(), buffer_min, buffer_max);
  LogPosition stops(journal.shard_count());
  const auto fill = [&](LogRun& run, ShardNumber shard, Offset from) {
    const auto count = std::min<Offset>(buffer, stops[shard] - from);
    auto records = journal.read_shard(shard, from, count);
    if (!records || records->size() != count) return false;
    run = {*std::move(records), 0, from + count < stops[shard]};
    return true;
  };

  ByteWriter out;
  out.varint(shards.size());
  std::vector<LogRun> runs;
  for (const ShardNumber shard : shards) {
    const Offset end = journal.shard_end(shard);
    out.u16(shard).varint(end);
    stops[shard] = range.until.empty() ? end : std::min(end, range.until[shard]);
    if (range.limit == 0 || range.after[shard] >= stops[shard]) continue;
    if (!fill(runs.emplace_back(), shard, range.after[shard])) return std::nullopt;
  }
  LogRun* run = earliest_run(runs);
  for (std::size_t count = 0; run && count < range.limit && out.size() < log_part_bytes_max;
       ++count, run = earliest_run(runs)) {
    const Record& record = run->records[run->taken++];
    put_log_record(out.boolean(true), record);
    if (run->is_drained() && run->has_more && !fill(*run, record.shard, record.offset + 1))
      return std::nullopt;
  }
  return out.boolean(false).boolean(run != nullptr).take();
}

}  // namespace usher
