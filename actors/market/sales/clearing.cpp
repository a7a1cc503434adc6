#include "actors/market/sales/clearing.hpp"

#include "actors/market/shows/allocation/allocation_service.hpp"

namespace usher {

Task<Seen<Order>> clear_order(Market& market, ShowId clearer, OrderId id, TimeMs deadline,
                              std::optional<Order::RequestRefund> refund) {
  Allocator::Command command = Allocator::Clear{id};
  if (refund) command = Allocator::Refund{id, *std::move(refund)};
  const auto cleared = co_await market.allocation.allocate(clearer, std::move(command), deadline);
  co_return Seen<Order>{cleared.version, {cleared.state, &cleared.state->order.value()}};
}

}  // namespace usher
