// The messages between a basket and its parts. Each can be repeated, and a reminder does so.
#pragma once

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Tells all parts how the basket has ended. It does nothing for another order, or before the end.
Task<> conclude_parts(Invocation call, OrderId id, Seen<Order> basket);
Task<> tell_parts(Invocation call, OrderId basket);
// Asks how the baskets that the order waits for have ended, and tells its sources what goes back.
Task<> follow_baskets(Invocation call, OrderId id);

// The paid orders of a basket, and of all exchanges that have followed.
Task<std::vector<OrderRow>> orders_bought_by(Invocation call, OrderId first);
// The orders that its tickets were exchanged for, and so on.
Task<std::vector<OrderRow>> replacements_of(Invocation call, Seen<Order> order);
// The order whose tickets began the exchanges that have led to this one. Without any, it is itself.
Task<OrderRow> order_before_exchanges(Invocation call, OrderId id, Seen<Order> order);

// Rejected as payment_disputed if a dispute is open or lost for a charge behind this order, which
// has reached it through a basket. The order checks its own charge itself.
Task<> require_undisputed_sources(Invocation call, Seen<Order> order);

}  // namespace usher
