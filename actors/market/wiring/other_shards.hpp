// The shop in another number of shards (`usher rebuild --shards`). Offline.
#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <string>

#include "persistence/journal.hpp"

namespace usher {

// Writes all events of `from` into an empty store, makes what follows from them, and takes over how
// far subscriptions got: some of their events may come again, none is left out. `progress`: each
// event counts twice. After an error, which is in words, `into` is of no use.
[[nodiscard]] std::expected<void, std::string> copy_in_shards(
    const Journal& from, Store& into, ShardNumber shards,
    const std::function<void(std::uint64_t done)>& progress);

}  // namespace usher
