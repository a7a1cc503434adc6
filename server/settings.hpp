// From the configuration's values to each layer's own options.
#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>

#include "actors/market/core/options.hpp"
#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "config/config.hpp"
#include "config/sizing.hpp"
#include "http/core/options.hpp"
#include "http/front/event_streams.hpp"
#include "http/front/front.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "service/cluster.hpp"

namespace usher::cli {

[[nodiscard]] RocksdbOptions rocksdb_options(const Sized& sized);
[[nodiscard]] MarketOptions runtime_options(const Config& config);
// `key`: what all nodes have, and nobody else.
[[nodiscard]] ClusterOptions cluster_options(const Config& config, std::string key);
[[nodiscard]] http::FrontOptions front_options(const Config& config);
[[nodiscard]] http::EventStreamOptions stream_options(const Config& config);
// `key`: seals their secrets.
[[nodiscard]] WebhookOptions webhook_options(const Config& config, const std::string& key);
[[nodiscard]] SubscriptionLimits subscription_limits(const Config& config);
[[nodiscard]] http::RouteOptions route_options(const Config& config, const Secrets& secrets,
                                               std::string signing_key,
                                               const AmountLimits& amounts);
// The settings' check has seen that there is one.
[[nodiscard]] const Currency& currency_of(const Config& config);
// In words, when the limits of prices leave none to be offered.
[[nodiscard]] std::optional<std::string> fault_of_prices(const Config& config,
                                                         const AmountLimits& amounts);
[[nodiscard]] std::unique_ptr<PaymentGateway> make_gateway(const Config& config,
                                                           const Secrets& secrets);
// To log at start-up.
[[nodiscard]] std::vector<std::string> payment_warnings(const Config& config);

}  // namespace usher::cli
