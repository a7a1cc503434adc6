// P11 in a replayed shard: the postings balance, and everybody who paid has the ticket, the money
// or a recorded claim. It compares the orders with their tickets, and does not use position_of()
// for that.
#pragma once

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/projections/replay.hpp"

namespace usher {

void check_ledger(const ReplayedStates<Ticket>& tickets, const ReplayedStates<Order>& orders,
                  const ReplayReport& report);

}  // namespace usher
