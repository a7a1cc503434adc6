// Subscriptions and tokens as lists, and the places at which subscriptions begin. Blocks on the
// disk: for readers.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/runtime/shard_scan.hpp"
#include "persistence/journal.hpp"

namespace usher {

// `ends`: of all shards. May be empty if the journal holds them all.
[[nodiscard]] Answered<std::vector<SubscriptionRow>> list_subscriptions(
    const Journal& journal, const std::optional<std::string>& service, const ShardScan& scan = {},
    Places ends = {});
[[nodiscard]] Answered<Page<TokenRow>> list_tokens(const Journal& journal,
                                                   const PageRequest& request,
                                                   const ShardScan& scan = {});

[[nodiscard]] Places ends_of(const Journal& journal, const ShardScan& scan = {});
// At the beginning, or at a number of the local feed.
[[nodiscard]] Answered<Subscription::Start> start_at(const Journal& journal, const BeginAt& begin);

}  // namespace usher
