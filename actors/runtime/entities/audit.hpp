// Whether what a node has derived from its records still follows from them (P6), aggregate by
// aggregate, while it runs: the snapshot, and every row that the aggregate has or ever had. Less
// than `usher verify` finds offline (replay.hpp): no reminders, which another aggregate may have
// cleared, and no row that never was anybody's.
#pragma once

#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

// An aggregate with so many events is passed over.
inline constexpr std::size_t audited_events_max = 1'024;

bool audit_stream(ResidentKinds kinds, const Journal& journal, ShardNumber shard,
                  const std::string& stream);

// Of the aggregate of that stream. False also of what can't be read, or changes meanwhile. Any
// thread; waits for the disk.
template <class App>
bool is_derived_wrongly(const Journal& journal, ShardNumber shard, const std::string& stream) {
  return audit_stream(kinds_of(AllAggregates<App>{}), journal, shard, stream);
}

}  // namespace usher
