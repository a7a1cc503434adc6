// What a code or the box office changes about a new order: who may have it, and its prices. Pure.
#pragma once

#include <vector>

#include "actors/market/shows/allocation/inventory.hpp"

namespace usher {

// For so long after a show, the box office can still enter what the door has taken.
inline constexpr DurationMs late_counter_sales_ms_max = DurationMs{31} * 86'400'000;

[[nodiscard]] bool may_order_outside_sale(const Show::State& show, const Allocator::Hold& hold,
                                          TimeMs now);
// A code must apply to one of the places, so that no use of it is wasted.
[[nodiscard]] Answered<void> check_access(const Inventory& inventory, const Allocator::Hold& hold,
                                          const std::vector<Inventory::Pick>& picks, TimeMs now);
// `hold` is null for an offer to the waiting list.
[[nodiscard]] OrderedShow priced_order(const Inventory& inventory, const Allocator::Hold* hold,
                                       const std::vector<Inventory::Pick>& picks);

}  // namespace usher
