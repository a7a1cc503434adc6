// The remote queries behind the limit on a buyer's reservations. A
// replica answers from memory, without a read fence, if it lags by less than `lag_ms_max`.
#pragma once

#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/runtime/answers.hpp"
#include "persistence/journal.hpp"

namespace usher {

class RemoteQueries;

void define_buyer_queries(RemoteQueries& queries);

// One list for each buyer.
void find_live_orders(RemoteQueries& queries, const std::vector<UserId>& buyers, ShardSet shards,
                      DurationMs lag_ms_max, Callback<std::vector<std::vector<OrderId>>> done);
// Linearizable. It queues in the buyer's name, so a buyer who is often refused delays nobody else.
void find_ended_orders(RemoteQueries& queries, const UserId& buyer,
                       const std::vector<OrderId>& orders, Callback<std::vector<OrderId>> done);
}  // namespace usher
