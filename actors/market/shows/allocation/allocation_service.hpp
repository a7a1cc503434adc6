// Sends commands to a show's allocator. Orders and waiting lists use
// actors/market/sales/checkout.hpp instead, which checks the waiting room first.
#pragma once

#include "actors/market/core/answers.hpp"
#include "actors/market/shows/allocation/allocator.hpp"

namespace usher {

class Door;

class AllocationService {
 public:
  // Every Hold gets `live_orders_max`.
  AllocationService(Door& door, std::size_t live_orders_max)
      : door_(door), live_orders_max_(live_orders_max) {}

  void allocate(ShowId show, Allocator::Command command, TimeMs deadline,
                Callback<Seen<Allocator>> done) const;

 private:
  Door& door_;
  const std::size_t live_orders_max_;
};

}  // namespace usher
