// The metrics of gateway calls, Stripe's webhooks, decline limits and reconciliation.
#pragma once

#include <vector>

#include "actors/market/core/options.hpp"
#include "actors/market/sales/reconciler.hpp"
#include "http/routes/context.hpp"

namespace usher::cli {

void add_payment_figures(std::vector<http::Figure>& figures, PaymentMode mode,
                         const MarketGauges& market, const http::PaymentCounters& routes,
                         const ReconciliationGauges& reconciliation);

}  // namespace usher::cli
