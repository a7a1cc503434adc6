// Reads Stripe's balance transactions. Pure.
#pragma once

#include "actors/market/payments/stripe_objects.hpp"

namespace usher::stripe {

// `object` has its source expanded.
[[nodiscard]] Parsed<BalanceChange> parse_balance_change(const Json& object,
                                                         const Currency& currency);

}  // namespace usher::stripe
