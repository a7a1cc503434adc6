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
#include "http/core/validation.hpp"
#include "http/front/json_body.hpp"

namespace usher::http {

// The body, if it is an object.
[[nodiscard]] std::expected<JsonValue, BodyError> as_object(const JsonValue& body);

// What a mistyped field was to narrow would be as wide as it can be: {"subject":["ticket:*"]} is no
// reason to show everything, nor {"form":"now"} to begin anew.
[[nodiscard]] std::optional<Complaint> fault_of_fields(const JsonValue& body,
                                                       const std::vector<std::string_view>& known,
                                                       ErrorCode code = code::invalid_subscription);

// 1 to 64 of a-z, 0-9 and "-": of a subscription, or a service.
[[nodiscard]] bool is_name(std::string_view text);

// {service, subjects?, scopes?, expiresInMs?}
[[nodiscard]] Validated<ServiceToken::Grant> read_grant(const JsonValue& body, TimeMs now);

// {subjects, url?, ackWaitMs?, inFlightMax?, deliveriesMax?, behindLetters?}. `granted`: the
// patterns that whoever asks may see.
[[nodiscard]] Validated<Subscription::Definition> read_definition(
    const JsonValue& body, const SubscriptionLimits& limits, const WebhookOptions& webhooks,
    const std::vector<std::string>& granted);
// {from?}: start, now, or a cursor of the feed.
[[nodiscard]] Validated<BeginAt> read_start(const JsonValue& body);

// {limit?, waitMs?}
[[nodiscard]] Validated<Delivery::Next> read_next(const JsonValue& body,
                                                  const SubscriptionLimits& limits);
// {leases}
[[nodiscard]] Validated<std::vector<LeaseId>> read_leases(const JsonValue& body,
                                                          const SubscriptionLimits& limits);
// {event}, as event_id() makes it
[[nodiscard]] Validated<std::string> read_event_id(const JsonValue& body, std::size_t shards);
// A whole number between min and max; `fallback` when the field is absent.
[[nodiscard]] Validated<std::int64_t> read_number(const JsonValue& body, std::string_view name,
                                                  std::int64_t min, std::int64_t max,
                                                  std::int64_t fallback);

}  // namespace usher::http
