// An order as staff see it in the table, in a search and on its own page.
#pragma once

#include <optional>
#include <string_view>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/domain/sales/order_filter.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

// Only the standings of paid orders have a result.
[[nodiscard]] std::optional<OrderStanding> standing_named(std::string_view name);

// If `addresses` is null, the buyer's details are left empty.
void write_found_order(JsonWriter& json, const OrderRow& row, const Addresses* addresses,
                       const Occasions& shows, const Currency& currency);

}  // namespace usher::http
