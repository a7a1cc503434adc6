// What `usher init` registers at Stripe. Each call blocks, and its error is for the operator.
#pragma once

#include <expected>
#include <string>

#include "actors/market/payments/stripe_client.hpp"
#include "config/config.hpp"

namespace usher::cli {

class StripeAccount {
 public:
  StripeAccount(const Config& config, const Secrets& secrets);

  [[nodiscard]] std::expected<void, std::string> check_key();
  // Gives the new endpoint's signing secret. It fails if the shop's address has an endpoint.
  [[nodiscard]] std::expected<std::string, std::string> register_webhook();
  // Apple Pay, Google Pay and Link appear only on a registered domain. It can be repeated.
  [[nodiscard]] std::expected<void, std::string> register_domain();

 private:
  const std::string webhook_, domain_;
  const StripeOptions options_;
  stripe::Client client_{options_};
};

}  // namespace usher::cli
