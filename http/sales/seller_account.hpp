// A seller's payout account: /api/seller/account, .../onboarding and .../dashboard.
#pragma once

#include "http/core/context.hpp"

namespace usher::http {

// The answer to a request about payouts in a shop that makes none.
[[nodiscard]] Response without_connect();

// With payouts on: 400 or 503 unless the seller can be paid.
RouteTask<> refuse_unready_seller(Context& context, UserId seller);

}  // namespace usher::http
