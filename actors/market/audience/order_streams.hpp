// Finds orders by the time in their IDs, through the journal's index of streams. These functions
// block on the disk, so they run on readers.
#pragma once

#include <set>

#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/runtime/shard_scan.hpp"

namespace usher {

// Every order, the newest first. The cursor is an ID, or the beginning of one.
[[nodiscard]] Answered<Page<OrderRow>> list_orders_by_id(const Journal& journal,
                                                         const PageRequest& request,
                                                         const ShardScan& scan);

// It makes one seek for each OrderNumber::period_s in which the shard has orders.
[[nodiscard]] Answered<std::set<OrderId>> orders_numbered(const Journal& journal, ShardNumber shard,
                                                          OrderNumber number);

}  // namespace usher
