// A copy of a shard's records, which stands in its log in place of the entries that brought them.
// Of one that is too large to be held in memory the first records, and what follows from them, come
// ahead, part by part, each as a record of the log that is synced and kept (Journal::keep) as all
// others are. The copy's entry has only the last ones in it.
//
// Nobody sees a part before that entry is applied: the shard ends where it did. If another one is
// applied first, parts are of no use, and a copy begins anew from there; what has come does no
// harm, as it is what the shard's next entries write again.
#pragma once

#include <expected>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "persistence/journal.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {

// `from`: where the shard ends, and then where the part before does (end_of_part). Any thread.
// nullopt: these are not the records behind that.
[[nodiscard]] std::optional<std::string> part_of_copy(const Journal& journal, ShardNumber shard,
                                                      const keys::ShardTail& from,
                                                      std::span<const std::string> records,
                                                      const WriteBatch& derived);
[[nodiscard]] keys::ShardTail end_of_part(const keys::ShardTail& from,
                                          std::span<const std::string> records);

// In place of the entries between what is applied and `end`, which another replica has applied: the
// records behind the parts, which end at `from`, as bytes (Journal::read_bytes), and what follows
// from them. It is committed. nullopt: these are not those records. By the thread that writes.
[[nodiscard]] std::optional<std::string> rest_of_copy(const Journal& journal, ShardNumber shard,
                                                      const keys::ShardTail& end,
                                                      const keys::ShardTail& from,
                                                      std::span<const std::string> records,
                                                      const WriteBatch& derived);

// The shards that have records of others behind their end: parts of a copy, or of an entry that
// waits again as a flush had cut it. A node that runs gets the rest.
[[nodiscard]] std::expected<std::vector<ShardNumber>, StorageError> half_copied(const Store& store);
// Adds what takes away the records from `end` on, and the note of them; not what was derived.
// False: they can't be read.
[[nodiscard]] bool erase_parts(const Store& store, ShardNumber shard, Offset end,
                               WriteBatch& batch);

// How far there are parts; zeros: nothing ever came.
[[nodiscard]] std::expected<CopiedPart, StorageError> copied_part(const Store& store,
                                                                  ShardNumber shard);

}  // namespace usher
