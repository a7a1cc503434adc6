// The terms of a new order: who may have it, its deadline, and its prices. Pure.
#pragma once

#include <vector>

#include "actors/market/shows/allocation/inventory.hpp"

namespace usher {

// For so long after a show, the box office can still enter what the door has taken.
inline constexpr DurationMs late_counter_sales_ms_max = DurationMs{31} * 86'400'000;

[[nodiscard]] bool may_order_outside_sale(const Show::State& show, const Allocator::Hold& hold,
                                          TimeMs now);
[[nodiscard]] TimeMs deadline_for(const Show::State& show, const Allocator::Hold& hold, TimeMs now);
[[nodiscard]] std::unexpected<Refusal> season_has_waiting_room();
// The number of lines, whether it may be paid later, and the rules for a night of a season.
[[nodiscard]] Answered<void> check_additions(const Inventory& inventory,
                                             const Allocator::Hold& hold);
[[nodiscard]] Answered<void> check_extra(const Show::Category& extra, const WantedExtra& wanted);
// As the order keeps them. The box office may leave required ones out.
[[nodiscard]] Answered<Answers> answers_for(const Show::State& show, const Allocator::Hold& hold);
// A code must apply to one of the places, so that no use of it is wasted.
[[nodiscard]] Answered<void> check_access(const Inventory& inventory, const Allocator::Hold& hold,
                                          const std::vector<Inventory::Pick>& picks, TimeMs now);
// `hold` is null for an offer to the waiting list.
[[nodiscard]] OrderedShow priced_order(const Inventory& inventory, const Allocator::Hold* hold,
                                       const std::vector<Inventory::Pick>& picks);

}  // namespace usher
