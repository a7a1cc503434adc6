// What the runtime needs to route to allocators, and to host the aggregates that they write.
#pragma once

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/shows/sale_progress.hpp"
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

template <>
struct Hosted<SaleProgress> : HostedPlainly<SaleProgress> {
  static std::optional<ReminderKey> clears_reminder(const SaleProgress::Event& event);
};

}  // namespace usher
