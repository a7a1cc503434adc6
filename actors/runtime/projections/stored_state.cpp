#include "actors/runtime/projections/stored_state.hpp"

namespace usher {

std::expected<AnySeen, StorageError> replay_stream(const Journal& journal, ShardNumber shard,
                                                   const AnyAggregate::Key& key, Reach reach,
                                                   Version last) {
  AnySeen seen;
  for (;;) {
    const auto page = std::min<Version>(replay_page_records, last - seen.version);
    const auto records = journal.read_stream(shard, key.stream, seen.version, page, reach);
    if (!records) return std::unexpected(records.error());
    for (const auto& record : *records) {
      if (record.version != seen.version + 1) return std::unexpected(StorageError::corrupt);
      seen.state = key.reader->evolve(seen.state.get(), record);
      if (!seen.state) return std::unexpected(StorageError::corrupt);
      seen.version = record.version;
    }
    if (records->size() < replay_page_records) return seen;
  }
}

std::expected<AnySeen, StorageError> stored_stream(const Journal& journal, ShardNumber shard,
                                                   const AnyAggregate::Key& key, Reach reach) {
  const auto snapshot = journal.read_snapshot(shard, key.stream, reach);
  if (!snapshot) return std::unexpected(snapshot.error());
  if (!*snapshot) {
    const auto exists = journal.has_stream(shard, key.stream, reach);
    if (!exists) return std::unexpected(exists.error());
    if (!*exists) return AnySeen{};
  } else if (auto state = key.reader->decode((*snapshot)->state)) {
    const Version version = (*snapshot)->version;
    if (!key.reader->complete) return AnySeen{version, std::move(state)};
    auto whole = key.reader->complete(journal, shard, key.stream, version, state, reach);
    if (!whole) return std::unexpected(whole.error());
    if (*whole) return AnySeen{version, *std::move(whole)};
  }
  return replay_stream(journal, shard, key, reach, std::numeric_limits<Version>::max());
}

}  // namespace usher
