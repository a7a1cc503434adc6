// Tries the shop's Stripe account: both keys, the currency, and the webhook.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "actors/market/outbound/https_call.hpp"
#include "config/config.hpp"
#include "http/routes.hpp"

namespace usher::cli {

using ProbeAnswer = std::expected<HttpsAnswer, NoAnswer>;
// Stripe's message is left out, because it quotes a part of a wrong key.
[[nodiscard]] std::string outcome_of(const ProbeAnswer& answer);

[[nodiscard]] std::string webhook_url(const Config& config);

class StripeProbe {
 public:
  using Send = std::function<ProbeAnswer(HttpsCall)>;

  // The references must outlive this object.
  StripeProbe(const Config& config, const Secrets& secrets, Send send);

  // One read with the secret key.
  [[nodiscard]] ProbeAnswer try_key() const;

  // Until Stripe has answered that, and whenever `is_thorough`, it also creates a PaymentIntent and
  // cancels it. No money moves, and Stripe sends an event. True if one is on its way to this shop.
  bool run(bool is_thorough, http::HealthList& list);

 private:
  [[nodiscard]] ProbeAnswer ask(const std::string& key, const std::string& target,
                                const Form* form = nullptr) const;
  [[nodiscard]] http::HealthItem try_payment() const;
  bool find_webhook(http::HealthList& list) const;

  const Config& config_;
  const Secrets& secrets_;
  const std::string key_;
  const Send send_;
  std::optional<http::HealthItem> payment_;  // the latest result of try_payment()
};

}  // namespace usher::cli
