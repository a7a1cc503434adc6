// What the runtime has to know of subscriptions and service tokens (actors/runtime/hosting.hpp).
#pragma once

#include <vector>

#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Subscription> : HostedPlainly<Subscription> {
  static std::vector<ViewRow> rows(const SubscriptionId& id, const Subscription::State& state);
  // Whoever hands its events out looks at it again.
  static void perform(const Outbox& outbox, const SubscriptionId& id,
                      const Subscription::Effect& effect);
};

// It is asked as an aggregate is, and has a host of its own (delivery_host.hpp).
template <>
struct Hosted<Delivery> {
  using Wait = NothingMore;
  // Who asks twice has twice as many events, or hears that his lease has ended.
  static bool is_repeatable(const Delivery::Command&) { return false; }
  static auto taking_back(const Delivery::State& answer) { return Delivery::taking_back(answer); }
};

template <>
struct Hosted<ServiceToken> : HostedPlainly<ServiceToken> {
  static std::vector<ViewRow> rows(const TokenId& id, const ServiceToken::State& state);
};

}  // namespace usher
