// The extras and donations of a show's paid orders as CSV, in the form of sales_csv.hpp.
#pragma once

#include <string>

#include "actors/market/domain/sales/order.hpp"

namespace usher::http {

[[nodiscard]] std::string extras_csv_header(char separator);
// One line for each unit.
void append_extras(std::string& csv, const OrderId& id, const Order::State& order,
                   const std::string& zone, const Currency& currency, char separator);

}  // namespace usher::http
