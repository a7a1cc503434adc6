// The rows of subscriptions and service tokens, beside the shop's other ones (rows.hpp).
#pragma once

#include <string>
#include <vector>

#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/runtime/hosting.hpp"
#include "persistence/journal/kept_rows.hpp"

namespace usher {

// Persisted as one byte, of the same numbers as the other views: never renumber.
namespace views {
inline constexpr View subscriptions{16};   // service, name
inline constexpr View service_tokens{17};  // issued_at, id
// How far each subscription got (service, name): kept, as no record gives it again.
inline constexpr View positions{kept_views_from};
}  // namespace views

// The key of a subscription's rows, in both of its views; all of one service begin with its prefix.
[[nodiscard]] std::string row_key_of(const SubscriptionId& id);
[[nodiscard]] std::string service_prefix(const std::string& service);

[[nodiscard]] std::vector<ViewRow> rows_of(const SubscriptionId& id,
                                           const Subscription::State& state);
[[nodiscard]] std::vector<ViewRow> rows_of(const TokenId& id, const ServiceToken::State& state);

}  // namespace usher
