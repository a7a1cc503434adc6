#include "actors/runtime/entities/audit.hpp"

#include <algorithm>
#include <map>

#include "persistence/key_layout.hpp"

namespace usher {

bool audit_stream(ResidentKinds kinds, const Journal& journal, ShardNumber shard,
                  const std::string& stream) {
  const ResidentKind* kind = find_kind(kinds, stream);
  if (!kind) return false;
  const auto records = journal.read_stream(shard, stream, 0, audited_events_max);
  if (!records || records->empty() || records->size() == audited_events_max) return false;
  // Of a copy that is still coming: one that begins anew takes a snapshot back for a moment.
  if (records->back().offset >= journal.shard_end(shard)) return false;
  AnyState state;
  std::map<std::string, bool> is_due;  // by the key of a row
  for (const Record& record : *records) {
    state = kind->reader.evolve(state.get(), record);
    const auto rows = state ? kind->rows(stream, state.get()) : std::nullopt;
    if (!rows) return false;
    for (const ViewRow& row : *rows)
      is_due[keys::row(static_cast<std::uint8_t>(row.view), row.key, shard)] =
          &record == &records->back();
  }
  const Version version = records->back().version;
  bool is_wrong = std::any_of(is_due.begin(), is_due.end(), [&](const auto& row) {
    const auto stored = journal.store().get(Family::views, row.first);
    return stored && (*stored == stream) != row.second;
  });
  if (const auto snapshot = journal.read_snapshot(shard, stream); snapshot && *snapshot) {
    if ((*snapshot)->version > version) return false;  // it has moved on
    auto kept = kind->reader.decode((*snapshot)->state);
    if (kept && kind->reader.complete)
      kept = kind->reader.complete(journal, shard, stream, version, kept, Reach::disk)
                 .value_or(nullptr);
    is_wrong = is_wrong || (*snapshot)->version < version ||
               (kept && kind->encode(kept.get()) != kind->encode(state.get()));
  }
  if (!is_wrong) return false;
  const auto later = journal.read_stream(shard, stream, version, 1);
  return later && later->empty();
}

}  // namespace usher
