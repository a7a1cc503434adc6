// A gateway for tests that only decide how a confirmation ends. Its refunds succeed.
#pragma once

#include <string>

#include "actors/market/payments/payment_gateway.hpp"

namespace usher::testing {

inline IntentReport intent_of(const Order::GatewayCall& call, IntentReport::Status status) {
  IntentReport report{"pi_" + call.payment.id.hex(), status, call.amount};
  if (status == IntentReport::Status::succeeded) report.charge = "ch_" + call.payment.id.hex();
  return report;
}
inline GatewayReply has_succeeded(const Order::GatewayCall& call) {
  return intent_of(call, IntentReport::Status::succeeded);
}

class IntentGateway : public PaymentGateway {
 public:
  [[nodiscard]] AmountLimits limits() const override { return {}; }
  GatewayReply perform(const Order::GatewayCall& call) override {
    switch (call.endpoint) {
      case GatewayEndpoint::confirm_intent:
        return confirm(call);
      case GatewayEndpoint::cancel_intent:
        return intent_of(call, IntentReport::Status::cancelled);
      case GatewayEndpoint::create_refund:
        return RefundsReport{
            {{"re_" + call.refund.hex(), call.refund, Refund::Status::succeeded, call.amount}}};
      case GatewayEndpoint::list_refunds:
        return RefundsReport{};
      case GatewayEndpoint::list_disputes:
        return DisputesReport{};
      default:
        return intent_of(call, IntentReport::Status::unconfirmed);
    }
  }

 protected:
  virtual GatewayReply confirm(const Order::GatewayCall& call) = 0;
};

}  // namespace usher::testing
