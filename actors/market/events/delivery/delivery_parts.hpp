// What the hosts of subscriptions share on a node: who waits for events, the limits, and who sends
// webhooks. It stands where every actor of the node can see it, behind its figures.
#pragma once

#include <atomic>
#include <caf/actor.hpp>
#include <cstdint>
#include <functional>
#include <string>

#include "actors/market/core/options.hpp"
#include "actors/market/events/delivery/doorbell.hpp"
#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/events/delivery/webhook.hpp"

namespace usher {

class RemoteLog;

struct DeliveryParts {
  Doorbell doorbell;                               // of those who wait for the next commit
  std::atomic<std::uint64_t> handed_out{0};        // events, to members and webhooks
  std::atomic<std::uint64_t> handed_out_again{0};  // of these: not for the first time

  // Set before the node starts, not changed after it.
  RemoteLog* log = nullptr;
  SubscriptionLimits limits;
  WebhookOptions webhooks;
  std::function<std::string(const LoggedEvent&)> body_of;  // what a webhook is sent; any thread
  caf::actor workers;  // the line in front of those who send it; null: nobody does
};

struct ShopGauges : MarketGauges {
  DeliveryParts delivery;
};

// Of the shop's node (node.cpp), whose gauges are these.
inline DeliveryParts& delivery_parts(const Runtime& runtime) {
  return static_cast<ShopGauges&>(runtime.gauges).delivery;
}

}  // namespace usher
