// GatewayAdmin for Stripe: Connect accounts (API v2), payouts and lists.
#pragma once

#include <memory>

#include "actors/market/payments/gateway_admin.hpp"
#include "actors/market/payments/stripe_client.hpp"

namespace usher::stripe {

// `client` outlives the result.
[[nodiscard]] std::unique_ptr<GatewayAdmin> make_admin(Client& client);

}  // namespace usher::stripe
