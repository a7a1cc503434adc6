#include "actors/market/shows/allocation/allocator_hosting.hpp"

#include "actors/market/core/rows.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Waiter>::rows(const WaiterId& id, const Waiter::State& waiter) {
  if (waiter.status == Waiter::Status::left) return {};
  return {{View::waiters_by_show, raw_key(waiter.wish.show) + raw_key(id)}};
}

bool Hosted<Allocator>::is_repeatable(const Allocator::Command& command) {
  return !std::holds_alternative<Allocator::JoinList>(command) &&
         !std::holds_alternative<Allocator::LeaveList>(command);
}

}  // namespace usher
