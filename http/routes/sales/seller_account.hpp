// A seller's payout account: /api/seller/account, .../onboarding and .../dashboard.
#pragma once

#include <optional>

#include "http/routes/context.hpp"

namespace usher::http {

// The answer to a request about payouts in a shop that makes none.
[[nodiscard]] Response without_connect();

// With payouts on: the error for a seller who cannot be paid yet, otherwise nullopt.
[[nodiscard]] asio::awaitable<std::optional<Response>> refuse_unready_seller(Context& context,
                                                                             UserId seller);

}  // namespace usher::http
