// Whether what a node has derived from its records still follows from them (P6), aggregate by
// aggregate, while it runs: the snapshot, and every row that the aggregate has or ever had. Less
// than `usher verify` finds offline (replay.hpp): no reminders, which another aggregate may have
// cleared, and no row that never was anybody's.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <type_traits>

#include "actors/runtime/application.hpp"
#include "actors/runtime/codec/codec.hpp"
#include "actors/runtime/hosting.hpp"
#include "persistence/journal.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

// An aggregate with so many events is passed over.
inline constexpr std::size_t audited_events_max = 1'024;

namespace detail {

template <class A>
bool is_derived_wrongly(const Journal& journal, ShardNumber shard, const std::string& stream) {
  const auto key = key_of<A>(stream);
  const auto records = journal.read_stream(shard, stream, 0, audited_events_max);
  if (!key || !records || records->empty() || records->size() == audited_events_max) return false;
  // Of a copy that is still coming: one that begins anew takes a snapshot back for a moment.
  if (records->back().offset >= journal.shard_end(shard)) return false;
  std::optional<typename A::State> state;
  std::map<std::string, bool> is_due;  // by the key of a row
  for (const Record& record : *records) {
    const auto event = decode_event<A>(record.type, record.schema, record.payload);
    if (!event) return false;
    state = A::evolve(state ? &*state : nullptr, *event);
    for (const ViewRow& row : Hosted<A>::rows(*key, *state))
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
    const auto kept = decode_state<A>((*snapshot)->state);
    is_wrong = is_wrong || (*snapshot)->version < version ||
               (kept && encode_state(*kept) != encode_state(*state));
  }
  if (!is_wrong) return false;
  const auto later = journal.read_stream(shard, stream, version, 1);
  return later && later->empty();
}

}  // namespace detail

// Of the aggregate of that stream. False also of what can't be read, or changes meanwhile. Any
// thread; waits for the disk.
template <class App>
bool is_derived_wrongly(const Journal& journal, ShardNumber shard, const std::string& stream) {
  bool is_wrong = false;
  with_aggregate_of(AllAggregates<App>{}, stream, [&]<class A>(std::type_identity<A>) {
    is_wrong = detail::is_derived_wrongly<A>(journal, shard, stream);
  });
  return is_wrong;
}

}  // namespace usher
