// What follows from records that a replica has got as a copy
// (actors/runtime/replication/copies.hpp): rows, reminders and snapshots, as the live hosts have
// written them where the records were made. One function for all (derivation.hpp), so replicas that
// got entries and those that got copies are alike.
#pragma once

#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

std::optional<WriteBatch> derive_records(ResidentKinds kinds, const Journal& journal,
                                         ShardNumber shard, Offset first,
                                         const std::vector<std::string>& records);

// `records` as they are stored, without a gap, from the offset at which the shard ends here, or
// where the parts of the copy do. Any thread. nullopt: one of them can't be read, or what
// was before it.
template <class App>
std::optional<WriteBatch> derive_copied(const Journal& journal, ShardNumber shard, Offset first,
                                        const std::vector<std::string>& records) {
  return derive_records(kinds_of(AllAggregates<App>{}), journal, shard, first, records);
}

}  // namespace usher
