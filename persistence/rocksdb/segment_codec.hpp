// A segment is one RocksDB value that holds neighbouring records of a shard. Its key sorts just
// after that of its last record, so a seek for any of its records finds it.
// Specified in docs/internals/journal_format.md.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

inline constexpr std::size_t segment_bytes_max = 16 << 10;
inline constexpr std::size_t segment_records_max = 256;

// The records under one key of the family `journal`: one, or those of a segment.
struct StoredRun {
  ShardNumber shard = 0;
  Offset last = 0;
  std::size_t count = 1;

  [[nodiscard]] Offset first() const { return last - (count - 1); }
  [[nodiscard]] bool is_segment() const { return count > 1; }
  bool operator==(const StoredRun&) const = default;
};

inline constexpr std::uint8_t segment_mark = 0xff;

[[nodiscard]] inline std::string key_of_run(const StoredRun& run) {
  ByteWriter key;
  keys::put_journal(key, run.shard, run.last);
  if (run.is_segment()) key.u8(segment_mark).u16(static_cast<std::uint16_t>(run.count));
  return key.take();
}

// nullopt: it is the key of neither a record nor a segment.
[[nodiscard]] inline std::optional<StoredRun> run_of_key(std::string_view key) {
  ByteReader reader{key};
  StoredRun run{reader.u16(), reader.u64()};
  if (reader.done()) return run;
  const bool is_marked = reader.u8() == segment_mark;
  run.count = reader.u16();
  if (!reader.done() || !is_marked || !run.is_segment()) return std::nullopt;
  if (run.count > segment_records_max || run.count - 1 > run.last) return std::nullopt;
  return run;
}

// The value of a segment is each record as a text. Empty: it does not hold `count` of them.
[[nodiscard]] inline std::vector<std::string_view> records_of_segment(std::string_view value,
                                                                      std::size_t count) {
  std::vector<std::string_view> records(count);
  ByteReader reader{value};
  for (std::string_view& record : records) record = reader.text();
  if (!reader.done()) records.clear();
  return records;
}

// No segment that holds a record before `key` has a greater key. Empty: there is no such bound.
[[nodiscard]] inline std::string bound_for_segments(std::string_view key) {
  std::string padded{key};
  padded.resize(sizeof(ShardNumber) + sizeof(Offset));
  const StoredRun at = run_of_key(padded).value_or(StoredRun{});
  if (key.empty() || (key.size() == sizeof(ShardNumber))) return std::string{key};
  const Offset bound = at.last + segment_records_max + 1;
  return bound > at.last ? keys::journal(at.shard, bound)
                         : keys::behind(keys::shard_prefix(at.shard));
}

}  // namespace usher
