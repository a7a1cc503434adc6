// What tells the records that are written after a backup was restored from those that were lost by
// it: both stand at the same places. Their epochs do, which go with them wherever they go: to other
// nodes, and into further backups.
#pragma once

#include <expected>
#include <string>

#include "persistence/journal.hpp"

namespace usher {

// No shard ever begins so often by itself.
inline constexpr Epoch epochs_after_restore = Epoch{1} << 32;

// Resharding also begins the epochs above. An application can begin these later ones to tell every
// replica that records may really have been lost.
inline constexpr Epoch epochs_after_loss = Epoch{1} << 33;

[[nodiscard]] constexpr bool is_after_restore(Epoch epoch) { return epoch >= epochs_after_restore; }

// All shards go on in such epochs. What waits for other nodes to agree counts from now on, as for
// who is alone. A second call changes nothing. Nobody else uses the journal.
[[nodiscard]] std::expected<void, StorageError> begin_after_restore(
    Journal& journal, Epoch first = epochs_after_restore);
// The same of a store, whatever application's it is.
[[nodiscard]] std::expected<void, std::string> begin_after_restore(Store& store);

}  // namespace usher
