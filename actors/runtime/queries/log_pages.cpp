#include "actors/runtime/queries/log_pages.hpp"

#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

#include "actors/runtime/queries/log_run.hpp"
#include "persistence/journal/record_codec.hpp"

namespace usher {

FeedSeq records_before(const LogPosition& position) {
  return std::accumulate(position.begin(), position.end(), FeedSeq{0});
}

bool is_at_or_before(const LogPosition& a, const LogPosition& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), std::less_equal<>{});
}

void put_log_record(ByteWriter& out, const Record& record) {
  out.u16(record.shard).varint(record.offset);
  out.text(encode_record({record.shard, record.offset, record.epoch, record.version, record.type,
                          record.schema, record.time, record.previous_hash, record.stream,
                          record.payload}));
}

Record get_log_record(ByteReader& in) {
  const ShardNumber shard = in.u16();
  const Offset offset = in.varint();
  if (auto record = decode_record(in.text(), shard, offset)) return *std::move(record);
  in.fail();
  return {};
}

std::optional<LogPage> merge_log_parts(const std::vector<std::string>& parts,
                                       const LogRange& range) {
  LogPage page;
  page.ends.resize(range.after.size());
  std::vector<LogRun> runs;
  for (const std::string& bytes : parts) {
    ByteReader in{bytes};
    for (std::uint64_t left = in.varint(); left > 0; --left) {
      const ShardNumber shard = in.u16();
      if (!in.ok() || shard >= page.ends.size()) return std::nullopt;
      page.ends[shard] = in.varint();
    }
    LogRun& run = runs.emplace_back();
    while (in.boolean()) run.records.push_back(get_log_record(in));
    run.has_more = in.boolean();
    if (!in.done() || (run.has_more && run.records.empty())) return std::nullopt;
  }

  LogPosition next = range.after;
  FeedSeq seq = records_before(next);
  while (LogRun* run = earliest_run(runs)) {
    page.has_more = page.records.size() == range.limit;
    if (page.has_more) break;
    Record& record = run->records[run->taken++];
    if (record.shard >= next.size() || record.offset != next[record.shard]++) return std::nullopt;
    page.records.push_back({++seq, std::move(record)});
    // That part's next record may be the earliest.
    page.has_more = run->is_drained() && run->has_more;
    if (page.has_more) break;
  }
  return page;
}

}  // namespace usher
