// Makes one gateway call and checks the reply before an order may see it.
#pragma once

#include <functional>
#include <string>

#include "actors/market/core/options.hpp"
#include "actors/market/payments/payment_gateway.hpp"

namespace usher {

// Blocks. A report about another intent or amount becomes an Anomaly. A payment made in another
// mode never reaches the gateway. Failures are counted and logged; `log` may be empty.
[[nodiscard]] GatewayReply checked_call(PaymentGateway& gateway, const Order::GatewayCall& call,
                                        MarketGauges& gauges,
                                        const std::function<void(const std::string&)>& log);

}  // namespace usher
