// What the runtime needs to route to allocators, and to host the waiters that they write.
#pragma once

#include "actors/market/core/codec.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Allocator> {
  using Wait = NothingMore;
  static bool is_repeatable(const Allocator::Command& command);
  static std::optional<Allocator::Command> taking_back(const Allocator::State&) { return {}; }
};

template <>
struct Hosted<Waiter> : HostedPlainly<Waiter> {
  static std::vector<ViewRow> rows(const WaiterId& id, const Waiter::State& waiter);
};

}  // namespace usher
