// The order of magnitude of a currency, for default price limits. It is never used to convert
// money.
#pragma once

#include <cstdint>

#include "base/currency.hpp"

namespace usher {

[[nodiscard]] std::int64_t power_of_ten(int exponent);

// A US dollar is roughly 10^n to 10^(n+1) of the currency's smallest unit: 2 for usd and jpy.
[[nodiscard]] int dollar_exponent(const Currency& currency);

// In the smallest unit: a million dollars, or an amount of that order.
[[nodiscard]] std::int64_t default_price_minor_max(const Currency& currency);

}  // namespace usher
