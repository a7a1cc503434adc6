// A buyer's name and answers say nothing about somebody who was given or sold the ticket.
#pragma once

#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// For the seller: without the answers for tickets that were passed on. The answers for the whole
// order go with its last ticket, except for consents.
Task<std::vector<OrderRow>> with_own_answers(Invocation call, std::vector<OrderRow> orders);
// For the door: a refunded ticket counts as gone too, and the buyer's name goes once the order has
// neither a ticket nor an extra to collect.
Task<std::vector<OrderRow>> as_seen_at_door(Invocation call, std::vector<OrderRow> orders);

}  // namespace usher
