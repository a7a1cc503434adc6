// What a restored backup of the shop needs before a node serves it. Offline.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/events/subscriptions/position.hpp"
#include "persistence/journal.hpp"

namespace usher {

// Each shard has a log of its own. So a node that lagged behind its cluster may have heard how far
// a subscription got before it had all that this is about. What it lacked is lost, and something
// else will stand in its place. This is what is left of such a position.
[[nodiscard]] Position within(Position position, const Journal& journal);

// begin_after_restore() of any store (persistence/journal/after_restore.hpp); and no subscription
// passes over what happens from now on, or has a dead letter that is lost. Refunds and payouts
// wait for a reconciliation. Changes nothing when it is called again. It reads no clock, because
// all nodes that restore one backup must get the same records.
[[nodiscard]] std::expected<void, std::string> begin_restored_shop(Store& store);
// The same for a copy of `from` in other shards. It has lost nothing, so it waits for a
// reconciliation only if `from` did.
[[nodiscard]] std::expected<void, std::string> begin_resharded_shop(const Journal& from,
                                                                    Store& store);

// Refuses a store that was restored to a time which its history does not have whole.
[[nodiscard]] std::expected<void, std::string> check_point_in_time(Store& store);

// For StoreFiller: what follows from these records of the shop.
[[nodiscard]] std::optional<WriteBatch> derive_shop_records(
    const Journal& journal, ShardNumber shard, Offset first,
    const std::vector<std::string>& records);

}  // namespace usher
