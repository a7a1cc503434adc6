// The Stripe gateway. Its calls are in stripe_calls.cpp, stripe_admin.cpp and stripe_charges.cpp.
#include <utility>

#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_charges.hpp"
#include "actors/market/payments/stripe_client.hpp"

namespace usher {
namespace stripe {
namespace {

class StripeGateway final : public PaymentGateway {
 public:
  explicit StripeGateway(StripeOptions options) : options_(std::move(options)) {}

  AmountLimits limits() const override { return stripe_limits(options_.currency); }
  PaymentMode mode() const override { return stripe_mode(options_.secret_key); }
  GatewayRates rates() const override { return options_.rates; }
  GatewayAdmin* admin() override { return admin_.get(); }

  GatewayReply perform(const Order::GatewayCall& request) override {
    if (request.endpoint == GatewayEndpoint::charges) return charges_.find(request);
    return perform_call(client_, request);
  }

 private:
  const StripeOptions options_;
  Client client_{options_};
  ChargeSearch charges_{client_};
  const std::unique_ptr<GatewayAdmin> admin_ = make_admin(client_);
};

}  // namespace
}  // namespace stripe

PaymentMode stripe_mode(std::string_view secret_key) {
  const bool is_test = secret_key.starts_with("sk_test_") || secret_key.starts_with("rk_test_");
  return is_test ? PaymentMode::test : PaymentMode::live;
}

std::unique_ptr<PaymentGateway> make_stripe_gateway(StripeOptions options) {
  return std::make_unique<stripe::StripeGateway>(std::move(options));
}

}  // namespace usher
