// Asks an order's allocator to clear it (actors/market/shows/allocation/clearing_batch.hpp).
#pragma once

#include <optional>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// It opens the order's books if need be, and records the refund in the same commit.
Task<Seen<Order>> clear_order(Market& market, ShowId clearer, OrderId id, TimeMs deadline,
                              std::optional<Order::RequestRefund> refund = {});

}  // namespace usher
