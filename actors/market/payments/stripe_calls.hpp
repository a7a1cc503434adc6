// PaymentGateway::perform for Stripe: PaymentIntents, refunds, disputes and transfer reversals.
#pragma once

#include "actors/market/payments/stripe_client.hpp"

namespace usher::stripe {

[[nodiscard]] GatewayReply perform_call(Client& client, const Order::GatewayCall& request);

}  // namespace usher::stripe
