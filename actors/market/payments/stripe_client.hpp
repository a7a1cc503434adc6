// Authenticated requests to Stripe. Each call is one attempt and blocks. Any thread.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <string>
#include <string_view>

#include "actors/market/outbound/https_call.hpp"
#include "actors/market/payments/gateway_admin.hpp"
#include "actors/market/payments/payment_gateway.hpp"

namespace usher::stripe {

inline constexpr std::string_view pinned_version = "2026-12-16.endive";
inline constexpr int throttled_status = 429;

using HttpResult = std::expected<HttpsAnswer, NoAnswer>;

class Client {
 public:
  // `options` outlives the client.
  explicit Client(const StripeOptions& options) : options_(options) {}

  [[nodiscard]] HttpResult get(const std::string& path, const Form& query = {});
  // `key` is the idempotency key; empty: none.
  [[nodiscard]] HttpResult post(const std::string& path, const std::string& key, const Form& form);
  [[nodiscard]] HttpResult post_json(const std::string& path, const std::string& key,
                                     const std::string& json);

  [[nodiscard]] const Currency& currency() const { return options_.currency; }
  [[nodiscard]] const StripeOptions& options() const { return options_; }
  [[nodiscard]] PaymentMode mode() const { return stripe_mode(options_.secret_key); }

 private:
  [[nodiscard]] HttpsCall prepare(const std::string& target, const std::string& key);
  [[nodiscard]] HttpResult send(const HttpsCall& request);

  const StripeOptions& options_;
  HttpsConnections connections_;
  std::atomic<std::chrono::steady_clock::time_point> rests_until_{};  // by a Retry-After
};

// GatewayAdmin for Stripe: Connect accounts (API v2), payouts and lists.
// `client` outlives the result.
[[nodiscard]] std::unique_ptr<GatewayAdmin> make_admin(Client& client);

// PaymentGateway::perform for Stripe: PaymentIntents, refunds, disputes and transfer reversals.
[[nodiscard]] GatewayReply perform_call(Client& client, const Order::GatewayCall& request);

}  // namespace usher::stripe
