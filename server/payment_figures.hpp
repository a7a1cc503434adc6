// The metrics of gateway calls, Stripe's webhooks, decline limits and reconciliation.
#pragma once

#include <vector>

#include "actors/market/core/options.hpp"
#include "actors/market/ledger/reconciler.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "http/core/context.hpp"

namespace usher::cli {

void add_payment_figures(std::vector<http::Figure>& figures, PaymentGateway& gateway,
                         const MarketGauges& market, const http::PaymentCounters& routes,
                         const ReconciliationGauges& reconciliation);

}  // namespace usher::cli
