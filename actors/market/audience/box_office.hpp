// What the box office does with an order once it is sold. Selling is in checkout.hpp, and its
// refunds are those of any order.
#pragma once

#include <vector>

#include "actors/market/market.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// For any paid order of the seller's shows. See Allocator::Move.
Task<Seen<Order>> move_buyer(Invocation call, OrderId id, std::vector<WantedMove> moves);

}  // namespace usher
