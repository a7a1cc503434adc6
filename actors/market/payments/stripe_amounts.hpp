// Stripe's own units and limits of an amount, by currency. They are not always ISO 4217's.
#pragma once

#include <cstdint>

#include "actors/market/payments/payment_gateway.hpp"

namespace usher {

// In the currency's own smallest unit. A minimum is known where Stripe documents one; elsewhere it
// depends on the account: this gives a low estimate, and payments.amount_minor_min overrides it.
[[nodiscard]] AmountLimits stripe_limits(const Currency& currency);
[[nodiscard]] bool has_stripe_minimum(const Currency& currency);

// An amount that every account can charge, for checks.
[[nodiscard]] inline Money trial_amount(const Currency& currency) {
  constexpr std::int64_t times_the_minimum = 20;
  const AmountLimits limits = stripe_limits(currency);
  return Money{(times_the_minimum * limits.min.minor / limits.step + 1) * limits.step};
}
// What stands in a request or an answer for an amount within the limits.
[[nodiscard]] std::int64_t stripe_amount(Money amount, const Currency& currency);
// The inverse; nullopt if the amount is out of range or not a whole number of our unit.
[[nodiscard]] std::optional<Money> from_stripe_amount(std::int64_t amount,
                                                      const Currency& currency);

}  // namespace usher
