// Sends commands to a show's allocator, and reads what allocators have stored. Orders and waiting
// lists use actors/market/sales/checkout.hpp instead, which checks the waiting room first.
#pragma once

#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;

class AllocationService {
 public:
  // Defines the queries. Every Hold gets the two limits; 0 means none.
  AllocationService(RemoteQueries& queries, std::size_t live_orders_max,
                    std::size_t unpaid_places_max);

  Task<Seen<Allocator>> allocate(ShowId show, Allocator::Command command, TimeMs deadline) const;

  // These start no allocator.
  Task<std::vector<ShowId>> sold_out_among(std::vector<ShowId> shows) const;
  // The tickets that their holders offer, by place.
  static constexpr std::size_t resales_max = 1'000;
  Task<std::vector<TicketRow>> resales_of(ShowId id) const;
  // The shows on whose waiting lists the buyer is. It scans all waiting lists, a part for each
  // page.
  Task<Page<ShowId>> shows_awaited_by(UserId buyer, PageRequest page) const;

 private:
  RemoteQueries& queries_;
  const std::size_t live_orders_max_;
  const std::size_t unpaid_places_max_;
};

}  // namespace usher
