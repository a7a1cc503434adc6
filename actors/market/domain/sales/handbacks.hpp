// Tickets that come back to a holder who may have closed the account meanwhile (Handback).
#pragma once

#include <vector>

#include "actors/market/domain/sales/order.hpp"

namespace usher {

// Those whose holder has yet to be looked up, oldest first.
[[nodiscard]] std::vector<Handback> unchecked_handbacks(const Order::State& order);
// Valid tickets that their holder cannot reach. A refund, a void or a cancellation ends the claim.
[[nodiscard]] std::vector<Handback> stranded_tickets(const Order::State& order);

}  // namespace usher
