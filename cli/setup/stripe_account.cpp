#include "cli/setup/stripe_account.hpp"

#include <algorithm>
#include <array>
#include <format>

#include "actors/market/accounts/password.hpp"
#include "actors/market/payments/stripe_exchange.hpp"
#include "base/hex.hpp"
#include "base/host_port.hpp"
#include "server/stripe_probe.hpp"

namespace usher::cli {
namespace stripe_account {
namespace {

constexpr std::array events{"payment_intent.succeeded", "payment_intent.payment_failed",
                            "payment_intent.canceled",  "refund.created",
                            "refund.updated",           "refund.failed",
                            "charge.dispute.created",   "charge.dispute.updated",
                            "charge.dispute.closed"};

StripeOptions options_of(const Config& config, const Secrets& secrets) {
  StripeOptions options;
  options.base_url = config.payments.stripe_base_url;
  options.secret_key = secrets.stripe_key.value_or("");
  options.ca_file = config.payments.stripe_ca_file;
  return options;
}

std::unexpected<std::string> failure_of(const stripe::Exchange& reply) {
  if (!reply.http) return std::unexpected{"Stripe cannot be reached: " + reply.http.error().why};
  return std::unexpected{"Stripe has refused it: " + stripe::describe(*reply.http, reply.body)};
}

bool lists(const stripe::Exchange& list, const char* field, const std::string& value) {
  return std::ranges::any_of(stripe::at_path(list.body, {"data"}), [&](const stripe::Json& each) {
    return stripe::text_at(each, field) == value;
  });
}

}  // namespace
}  // namespace stripe_account

StripeAccount::StripeAccount(const Config& config, const Secrets& secrets)
    : webhook_(webhook_url(config)),
      domain_(base_url(completed_url(config.server.public_url)).value().at.host),
      options_(stripe_account::options_of(config, secrets)) {}

std::expected<void, std::string> StripeAccount::check_key() {
  const stripe::Exchange reply{client_.get("/v1/charges", {{"limit", "1"}})};
  if (reply.status() == 401)
    return std::unexpected<std::string>{"Stripe does not know this STRIPE_KEY"};
  if (!reply.succeeded()) return stripe_account::failure_of(reply);
  return {};
}

std::expected<std::string, std::string> StripeAccount::register_webhook() {
  using namespace stripe_account;
  const stripe::Exchange known{client_.get("/v1/webhook_endpoints", {{"limit", "100"}})};
  if (!known.succeeded()) return failure_of(known);
  if (lists(known, "url", webhook_))
    return std::unexpected{"Stripe already has one for " + webhook_ +
                           ". Copy its signing secret from Stripe's dashboard into "
                           "STRIPE_WEBHOOK_SECRET, or delete it there"};
  Form form{{"url", webhook_},
            {"api_version", std::string{stripe::pinned_version}},
            {"description", "Usher"}};
  for (std::size_t i = 0; i < events.size(); ++i)
    form.emplace_back(std::format("enabled_events[{}]", i), events.at(i));
  // libcurl repeats a request whose reused connection breaks, which must not make a second one.
  const stripe::Exchange made{client_.post("/v1/webhook_endpoints", to_hex(random_salt()), form)};
  if (!made.succeeded()) return failure_of(made);
  std::string secret = stripe::text_at(made.body, "secret");
  if (!secret.starts_with("whsec_") || std::ranges::any_of(secret, [](char c) { return c <= ' '; }))
    return std::unexpected<std::string>{"Stripe's reply has no signing secret"};
  return secret;
}

std::expected<void, std::string> StripeAccount::register_domain() {
  using namespace stripe_account;
  const Form domain{{"domain_name", domain_}};
  const stripe::Exchange known{client_.get("/v1/payment_method_domains", domain)};
  if (known.succeeded() && lists(known, "domain_name", domain_)) return {};
  const stripe::Exchange made{client_.post("/v1/payment_method_domains", {}, domain)};
  if (!made.succeeded()) return failure_of(made);
  return {};
}

}  // namespace usher::cli
