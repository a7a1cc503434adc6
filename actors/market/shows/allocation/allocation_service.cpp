#include "actors/market/shows/allocation/allocation_service.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/runtime/door.hpp"

namespace usher {

void AllocationService::allocate(ShowId show, Allocator::Command command, TimeMs deadline,
                                 Callback<Seen<Allocator>> done) const {
  if (!all_nodes_read_shows() || !all_nodes_read(command))
    return done(failed_with(Failure::unavailable));
  if (auto* hold = std::get_if<Allocator::Hold>(&command)) hold->live_orders_max = live_orders_max_;
  door_.ask<Allocator>({show}, std::move(command), {deadline, std::nullopt}, std::move(done));
}

}  // namespace usher
