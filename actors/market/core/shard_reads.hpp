// Reads within the shard of one slot. They block on the disk, and fail if the shard has moved away.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/numbers.hpp"
#include "actors/runtime/projections/page_of_rows.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher {

// Calls visit(key, state) for each row under the prefix. False if one cannot be read.
template <class A, class Visit>
bool visit_slot_rows(const Journal& journal, Slot slot, View view, std::string prefix,
                     Visit visit) {
  const ShardSet shards{ShardMap{journal.shard_count()}.shard_of(slot)};
  RowQuery query{static_cast<std::uint8_t>(view), std::move(prefix), {}};
  query.shards = &shards;
  const auto is_full = [] { return false; };
  const auto take = [&](const Row&, const RowState<A>& found) { visit(found.key, found.state); };
  return read_page_of<A>(journal, query, is_full, take).has_value();
}

// Calls visit(before, event, after) for each event but the first. False if one cannot be read.
template <class A, class Visit>
bool visit_changes(const Journal& journal, const typename A::Key& id, Visit visit) {
  constexpr std::size_t page_records = 32;  // a show's records can be large
  const ShardNumber shard = ShardMap{journal.shard_count()}.shard_of(id.slot());
  std::optional<typename A::State> state;
  for (Version version = 0;; version += page_records) {
    const auto records = journal.read_stream(shard, stream_of(id), version, page_records);
    if (!records) return false;
    for (const Record& record : *records) {
      const auto event = decode_event<A>(record.type, record.schema, record.payload);
      if (!event) return false;
      auto after = A::evolve(state ? &*state : nullptr, *event);
      if (state) visit(*state, *event, after);
      state = std::move(after);
    }
    if (records->size() < page_records) return true;
  }
}

}  // namespace usher
