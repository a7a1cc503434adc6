// Checks and reads Stripe's webhook events. An event only says which payment to read again, so
// duplicates and their order do not matter.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/sales/payment.hpp"

namespace usher::stripe {

// `header` is Stripe-Signature. One v1 signature must match one secret, and its time must be within
// `tolerance_ms` of `now`. The error is for the sender.
[[nodiscard]] std::expected<void, std::string> verify_signature(
    std::string_view header, std::string_view body, const std::vector<std::string>& secrets,
    TimeMs now, DurationMs tolerance_ms);

// The health list has Stripe send an event with this in its metadata. Only the shop and Stripe know
// it, so if such an event is refused, the fault is the shop's. `key` is JWT_KEY.
[[nodiscard]] std::string probe_mark(std::string_view key);

struct WebhookHint {
  SyncTopic topic = SyncTopic::payment;
  std::string reference = {};  // for PaymentService::locate; empty: the event needs no action
  std::optional<OrderId> order = {};  // as the object's metadata says; a dispute has none
};
[[nodiscard]] std::expected<WebhookHint, std::string> parse_event(std::string_view body);

}  // namespace usher::stripe
