// Baskets, gift cards and seasons as JSON.
#pragma once

#include <string>
#include <vector>

#include "actors/market/baskets/basket_plan.hpp"
#include "actors/market/baskets/seasons.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {

// The fields of a sale that concern baskets.
void write_basket_facts(JsonWriter& json, const Order::State& order, const SaleViewer& viewer,
                        const Currency& currency);
[[nodiscard]] std::string quote_json(const BasketPlan& plan, const Currency& currency);

void write_season(JsonWriter& json, const UserId& seller, const Season& season,
                  const Currency& currency);
[[nodiscard]] std::string season_on_sale_json(const SeasonDates& dates, const SeasonSeats& free,
                                              const Currency& currency, TimeMs now);

}  // namespace usher::http
