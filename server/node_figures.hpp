// What a running node shows of itself in /metrics and on the operator's page.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <vector>

#include "actors/cluster/transport/links.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/ledger/reconciler.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "http/core/context.hpp"
#include "http/front/front.hpp"
#include "http/front/metrics.hpp"
#include "server/sales.hpp"
#include "service/cluster.hpp"

namespace usher::cli {

// What a node depends on, and somebody has to look after.
struct Surroundings {
  std::filesystem::path data;           // on its disk
  std::int64_t certificate_ends_s = 0;  // since 1970; 0: there is none
  std::int64_t backup_taken_s = 0;      // the newest; likewise
  ClusterWorries cluster;
};

// `links`: of a node in a cluster.
[[nodiscard]] std::vector<http::Figure> node_figures(
    const Runtime& runtime, const MarketGauges& gauges, const Journal& journal,
    const Surroundings& around, const http::FrontStats& front, const Sales& sales,
    const std::vector<SubscriptionRow>& rows,
    const std::optional<LinkFigures>& links = std::nullopt);

// Gateway calls, Stripe's webhooks, decline limits and reconciliation.
void add_payment_figures(std::vector<http::Figure>& figures, PaymentGateway& gateway,
                         const MarketGauges& market, const http::PaymentCounters& routes,
                         const ReconciliationGauges& reconciliation);

// For a cluster whose nodes hold different shards. `led` counts the events of shards that this node
// led, so its sum over all nodes counts each once.
void add_placement_figures(std::vector<http::Figure>& figures, const Runtime& runtime,
                           const ClusterWorries& worries, const Sales& led);

}  // namespace usher::cli
