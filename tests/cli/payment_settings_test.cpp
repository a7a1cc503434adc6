// What the payment settings and secrets turn into.
#include <doctest/doctest.h>

#include "actors/market/payments/stripe_amounts.hpp"
#include "config/facts.hpp"
#include "server/settings.hpp"
#include "server/told_settings.hpp"

namespace payment_settings_test {

using namespace usher;

namespace {

Config with_gateway(const char* gateway) {
  Config config;
  config.payments.gateway = gateway;
  config.payments.stripe_base_url = "http://127.0.0.1:0";  // never called
  return config;
}

}  // namespace

TEST_CASE("calls are paced at Stripe's default limits, or at the rate that is set") {
  const auto rates = [](const Config& config, const char* key) {
    return cli::make_gateway(config, {{}, key, {}})->rates();
  };
  CHECK(rates(with_gateway("stripe_intents"), "sk_live_1").per_endpoint == 25);
  CHECK(rates(with_gateway("stripe_intents"), "sk_live_1").total == 100);
  CHECK(rates(with_gateway("stripe_intents"), "sk_test_1").total == 25);
  Config raised = with_gateway("stripe_intents");
  raised.payments.calls_per_second = 40;
  CHECK(rates(raised, "sk_live_1").per_endpoint == 40);
}

TEST_CASE("the nodes of a cluster agree on the provider, under its name in earlier releases") {
  const auto agreed = [](const char* gateway) {
    return cli::agreements_of(with_gateway(gateway), {}).at(1).value;
  };
  CHECK(agreed("stripe_intents") == "stripe");
  CHECK(agreed("sandbox") == "sandbox");
}

TEST_CASE("an estimated minimum price is warned about") {
  Config config = with_gateway("stripe_intents");
  CHECK(cli::payment_warnings(config).empty());
  config.payments.currency = "vnd";
  CHECK(cli::payment_warnings(config).size() == 1);
}

TEST_CASE("payouts are held only with Connect") {
  Config config = with_gateway("stripe_intents");
  CHECK_FALSE(cli::route_options(config, {}, "key", {}).payout_delay_ms);
  config.payments.connect = true;
  config.payments.payout_delay_ms = 5;
  CHECK(cli::route_options(config, {}, "key", {}).payout_delay_ms == 5);
  CHECK(cli::runtime_options(config).payout_delay_ms == 5);
  CHECK(cli::payment_warnings(config).empty());
}

TEST_CASE("the default highest price follows the currency") {
  Config config;
  CHECK(cli::route_options(config, {}, "key", {}).validation.price_minor_max == 100'000'000);
  config.payments.currency = "idr";  // a million rupiah is an ordinary ticket
  const auto limits = stripe_limits(cli::currency_of(config));
  CHECK(cli::route_options(config, {}, "key", limits).validation.price_minor_max ==
        999'999'999'999);
}

TEST_CASE("a fee needs payouts") {
  Config config = with_gateway("stripe_intents");
  config.payments.platform_fee_basis_points = 500;
  CHECK(check(config).at(0).key == "payments.platform_fee_basis_points");
  config.payments.connect = true;
  CHECK(check(config).empty());
}

TEST_CASE("STRIPE_WEBHOOK_SECRET holds one or more signing secrets") {
  const auto secrets = [](const char* value) {
    return secrets_from([&](std::string_view name) {
             if (name == "STRIPE_KEY") return "sk_test_1";
             return name == "STRIPE_WEBHOOK_SECRET" ? value : nullptr;
           })
        .value();
  };
  CHECK(secrets("whsec_a, whsec_b\n").stripe_webhook_secrets ==
        std::vector<std::string>{"whsec_a", "whsec_b"});
  for (const char* wrong : {"sk_test_1", "whsec_", ",whsec_a"}) {
    Config config;
    CHECK(apply_facts(config, secrets(wrong), false).size() == 1);
  }
}

}  // namespace payment_settings_test
