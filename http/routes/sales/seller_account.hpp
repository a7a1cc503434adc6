// A seller's payout account: /api/seller/account and /api/seller/onboarding.
#pragma once

#include <optional>

#include "http/routes/context.hpp"

namespace usher::http {

// With payouts on: the error for a seller who cannot be paid yet, otherwise nullopt.
[[nodiscard]] asio::awaitable<std::optional<Response>> refuse_unready_seller(Context& context,
                                                                             UserId seller);

}  // namespace usher::http
