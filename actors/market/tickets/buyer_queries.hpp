// The reads from which the counter in buyer_limit.hpp is loaded and corrected.
#pragma once

#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/tickets/hold_counts.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "persistence/journal.hpp"

namespace usher {

class RemoteQueries;

void define_buyer_queries(RemoteQueries& queries);

// One list for each buyer. A replica answers from memory, without a read fence, if it lags by less
// than `lag_ms_max`.
void find_live_orders(RemoteQueries& queries, const std::vector<UserId>& buyers, ShardSet shards,
                      DurationMs lag_ms_max, Callback<std::vector<std::vector<OrderId>>> done);
// Linearizable. It queues in the buyer's name, so a buyer who is often refused delays nobody else.
void find_ended_orders(RemoteQueries& queries, const UserId& buyer,
                       const std::vector<OrderId>& orders, Callback<std::vector<OrderId>> done);

// What HoldCounts start from, for the holders whose home shard has an epoch in `epochs`: the recent
// orders that were not paid, and the open wishes on waiting lists, which become orders without a
// request. It reads the end of each shard's journal page by page, and fails if a shard is down.
Task<std::vector<CountedHold>> stored_holds(RemoteQueries& queries, std::vector<Epoch> epochs,
                                            TimeMs since);

}  // namespace usher
