#include "actors/runtime/entities/copied.hpp"

#include <unordered_map>

#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

// What is stored may be ahead: by a copy that was given up, or an entry that a flush has cut.
// That does not say that all the rest of it is there, or stays; so no record is passed over.
std::expected<AnySeen, StorageError> aggregate_at(const Journal& journal, ShardNumber shard,
                                                  const AnyAggregate::Key& key, Version version) {
  if (version == 0) return AnySeen{};
  auto stored = stored_stream(journal, shard, key, Reach::disk);
  if (stored && stored->version == version) return stored;
  return replay_stream(journal, shard, key, Reach::disk, version);
}

}  // namespace

std::optional<WriteBatch> derive_records(ResidentKinds kinds, const Journal& journal,
                                         ShardNumber shard, Offset first,
                                         const std::vector<std::string>& records) {
  std::unordered_map<std::string, AnySeen> states;  // by stream
  WriteBatch changes;                       // in order: of several of one key the last counts
  constexpr std::size_t changes_usual = 4;  // of a record
  changes.puts.reserve(changes_usual * records.size());
  Offset offset = first;
  for (const std::string& bytes : records) {
    const auto record = decode_record(bytes, shard, offset++);
    const ResidentKind* kind = record ? find_kind(kinds, record->stream) : nullptr;
    if (!kind) return std::nullopt;
    AnySeen& seen = states[record->stream];
    if (!seen.state) {
      auto stored =
          aggregate_at(journal, shard, {&kind->reader, record->stream}, record->version - 1);
      if (!stored) return std::nullopt;
      seen = *std::move(stored);
    }
    if (record->version != seen.version + 1) return std::nullopt;
    Derived derived;
    seen = {record->version, kind->apply(seen.state.get(), *record, derived)};
    if (!seen.state) return std::nullopt;
    Journal::put_derived(shard, derived.reminders, derived.rows, changes);
  }
  for (const auto& [stream, seen] : states)
    changes.put(
        Family::snapshots, keys::snapshot(shard, stream),
        keys::snapshot_value(seen.version, find_kind(kinds, stream)->encode(seen.state.get())));
  return changes;
}

}  // namespace usher
