// What `usher verify` and the simulation check of shows (P10): an order holds all its tickets or
// none, and no quota or buyer limit is exceeded.
#pragma once

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/projections/replay.hpp"

namespace usher {

void check_allocations(const ReplayedStates<Show>& shows, const ReplayedStates<Ticket>& tickets,
                       const ReplayedStates<Order>& orders, const ReplayReport& report);

}  // namespace usher
