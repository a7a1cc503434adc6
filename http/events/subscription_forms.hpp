// What is asked of subscriptions, and for service tokens: read, and checked against the limits.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/events/subscriptions/event_id.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/form.hpp"

namespace usher::http {

// 1 to 64 of a-z, 0-9 and "-": of a subscription, or a service.
[[nodiscard]] bool is_name(std::string_view text);

// {service, subjects?, scopes?, expiresInMs?}. The grant's end is counted from 0.
extern const Form<ServiceToken::Grant> grant_form;

// {from?}: start, now, or a cursor of the feed.
extern const Form<BeginAt> start_form;

// {overlapMs?}
extern const Form<DurationMs> overlap_form;

// The limits of these are settings.

// {subjects, url?, ackWaitMs?, inFlightMax?, deliveriesMax?, behindLetters?}. `granted`: the
// patterns that the caller may see. `webhooks` must outlive the form.
[[nodiscard]] Form<Subscription::Definition> definition_form(const SubscriptionLimits& limits,
                                                             const WebhookOptions& webhooks,
                                                             std::vector<std::string> granted = {});
// {limit?, waitMs?}
[[nodiscard]] Form<Delivery::Next> next_form(const SubscriptionLimits& limits);
// {leases}
[[nodiscard]] Form<std::vector<LeaseId>> leases_form(const SubscriptionLimits& limits);
// {pauseMs?}
[[nodiscard]] Form<DurationMs> pause_form(const SubscriptionLimits& limits);
// {event}, as event_id() makes it
[[nodiscard]] Form<std::string> event_form(std::size_t shards);

}  // namespace usher::http
