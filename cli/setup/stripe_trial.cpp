// `usher doctor --stripe-trial`: the calls that orders make, through the gateway that they use.
#include <algorithm>
#include <cstdlib>
#include <functional>
#include <random>
#include <stdexcept>

#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "base/clock.hpp"
#include "base/text.hpp"
#include "cli/setup/questions.hpp"
#include "cli/setup/setup.hpp"
#include "server/settings.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace stripe_trial {
namespace {

using enum GatewayEndpoint;
using Status = IntentReport::Status;

struct WrongReply : std::runtime_error {
  using std::runtime_error::runtime_error;
};

template <class AnId>
AnId drawn() {
  std::random_device random;
  return AnId::mint(WallClock{}.now_ms(), 0, std::uint64_t{random()} << 32 | random());
}

std::string words_for(const GatewayReply& reply) {
  if (const auto* anomaly = std::get_if<Anomaly>(&reply)) return anomaly->why;
  if (const auto* refused = std::get_if<Misconfigured>(&reply))
    return "Stripe refuses this key or account (" + refused->why + ")";
  if (const auto* unknown = std::get_if<Unknown>(&reply)) return unknown->why;
  if (const auto* refusal = std::get_if<RefusalReport>(std::get_if<GatewayReport>(&reply)))
    return "Stripe has refused it: " + refusal->reason;
  return std::holds_alternative<Throttled>(reply) ? "Stripe is limiting the rate; try again"
                                                  : "the reply has another status or amount";
}

class Trial {
 public:
  Trial(PaymentGateway& gateway, Money amount, Output& out)
      : gateway_(gateway), amount_(amount), out_(out) {}

  void pay() {
    start("pm_card_visa");
    const auto is_paid = [this](const IntentReport& intent) {
      return intent.status == Status::succeeded && intent.amount == amount_ &&
             !intent.charge.empty();
    };
    call_.payment.detail =
        expect<IntentReport>("A test card pays it", confirm_intent, is_paid).charge;
    expect<IntentReport>("Stripe reports it as paid", retrieve_intent, is_paid);
  }

  void refund() {
    call_.refund = drawn<RefundId>();
    const auto is_refunded = [this](const RefundsReport& report) {
      return report.refunds.size() == 1 && report.refunds.front().id == call_.refund &&
             report.refunds.front().amount == amount_ &&
             report.refunds.front().status != Refund::Status::failed;
    };
    expect<RefundsReport>("It is refunded", create_refund, is_refunded);
    expect<RefundsReport>("Stripe lists the refund", list_refunds, is_refunded);
  }

  void decline() {
    start("pm_card_chargeDeclined");
    expect<IntentReport>("A test card is declined, with a reason", confirm_intent,
                         [](const IntentReport& intent) {
                           return intent.status == Status::declined && !intent.reason.empty();
                         });
    expect<IntentReport>(
        "The declined payment is cancelled", cancel_intent,
        [](const IntentReport& intent) { return intent.status == Status::cancelled; });
  }

 private:
  void start(const char* card) {
    call_ = {};
    call_.order = drawn<OrderId>();
    call_.payment.id = drawn<PaymentId>();
    call_.payment.token = card;
    call_.amount = amount_;
    call_.title = "Trial by usher doctor";
    const auto is_new = [](const IntentReport& intent) {
      return intent.status == Status::unconfirmed;
    };
    call_.payment.intent.id =
        expect<IntentReport>("A payment is started", create_intent, is_new).id;
  }

  template <class Report>
  Report expect(const std::string& step, GatewayEndpoint endpoint,
                const std::function<bool(const Report&)>& is_right) {
    call_.endpoint = endpoint;
    const GatewayReply reply = gateway_.perform(call_);
    const auto* report = std::get_if<Report>(std::get_if<GatewayReport>(&reply));
    if (!report || !is_right(*report)) throw WrongReply{step + ": " + words_for(reply)};
    out_.print("ok       " + step + ".\n");
    return *report;
  }

  PaymentGateway& gateway_;
  const Money amount_;
  Output& out_;
  Order::GatewayCall call_;
};

std::string fault_of_key(std::string& key) {
  key = std::string{trimmed(key)};
  const bool is_test = key.starts_with("sk_test_") || key.starts_with("rk_test_");
  return is_test ? ""
                 : "must be a secret test key, sk_test_..., because a live key moves real money";
}

}  // namespace
}  // namespace stripe_trial

int try_stripe(Config config) {
  using namespace stripe_trial;
  const char* given = std::getenv("STRIPE_KEY");
  Secrets secrets;
  secrets.stripe_key = Interview{}.answer({.text = "Stripe's secret test key, sk_test_...",
                                           .source = "STRIPE_KEY",
                                           .check = fault_of_key,
                                           .is_secret = true},
                                          given ? given : "");
  config.payments.gateway = "stripe_intents";
  const auto gateway = make_gateway(config, secrets);
  Output out;
  Trial trial{*gateway, trial_amount(currency_of(config)), out};
  try {
    trial.pay();
    trial.refund();
    trial.decline();
  } catch (const WrongReply& wrong) {
    out.print("failed   " + std::string{wrong.what()} + ".\n");
    return out.finish(1);
  }
  out.print("Stripe has answered every call as Usher expects.\n");
  return out.finish(0);
}

}  // namespace usher::cli
