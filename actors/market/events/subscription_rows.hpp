// The rows of subscriptions and service tokens, beside the shop's other ones (rows.hpp).
#pragma once

#include <string>
#include <vector>

#include "actors/market/core/numbers.hpp"
#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/runtime/hosting.hpp"
#include "persistence/journal/kept_rows.hpp"

namespace usher {

static_assert(View::positions == View{kept_views_from});

// The key of a subscription's rows, in both of its views; all of one service begin with its prefix.
[[nodiscard]] std::string row_key_of(const SubscriptionId& id);
[[nodiscard]] std::string service_prefix(const std::string& service);

[[nodiscard]] std::vector<ViewRow> rows_of(const SubscriptionId& id,
                                           const Subscription::State& state);
[[nodiscard]] std::vector<ViewRow> rows_of(const TokenId& id, const ServiceToken::State& state);

}  // namespace usher
