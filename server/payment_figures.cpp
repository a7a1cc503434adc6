// The metrics of payments.
#include "actors/market/payments/gateway_admin.hpp"
#include "server/node_figures.hpp"

namespace usher::cli {

void add_payment_figures(std::vector<http::Figure>& figures, PaymentGateway& gateway,
                         const MarketGauges& market, const http::PaymentCounters& routes,
                         const ReconciliationGauges& reconciliation) {
  const auto gauge = [&](const char* name, const char* help, auto value) {
    figures.push_back({name, help, static_cast<double>(value)});
  };
  const auto counter = [&](const char* name, const char* help, std::uint64_t value) {
    figures.push_back({name, help, static_cast<double>(value), http::Figure::Kind::counter});
  };
  gauge("usher_payments_live", "1 if payments move real money, 0 for the sandbox or a test key",
        gateway.mode() == PaymentMode::live ? 1 : 0);
  counter("usher_gateway_throttled_total", "Gateway calls answered with 429",
          market.gateway_throttled);
  counter("usher_gateway_anomalies_total",
          "Gateway replies that were malformed or did not match their payment",
          market.gateway_anomalies + (gateway.admin() ? gateway.admin()->anomalies() : 0));
  counter("usher_payment_webhooks_total", "Events from Stripe that were acknowledged",
          routes.webhooks);
  counter("usher_payment_webhooks_rejected_total", "Events with an invalid signature or body",
          routes.webhooks_rejected);
  gauge("usher_payment_webhook_failing",
        "1 if this node has refused an event that the health list had Stripe send",
        routes.has_wrong_secret ? 1 : 0);
  counter("usher_payments_limited_total", "Payments refused after too many declines",
          market.payments_limited);
  gauge("usher_reconcile_differences",
        "Differences that this node's last reconciliation could not repair",
        reconciliation.differences.load());
  gauge("usher_reconcile_completed_seconds",
        "Unix time of this node's last complete reconciliation; 0 if none",
        reconciliation.completed_at.load() / 1'000);
  counter("usher_reconcile_failures_total", "Reconciliations that could not finish",
          reconciliation.failures);
}

}  // namespace usher::cli
