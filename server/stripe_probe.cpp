#include "server/stripe_probe.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_exchange.hpp"
#include "actors/market/payments/stripe_webhook.hpp"
#include "base/hex.hpp"
#include "base/host_port.hpp"
#include "server/settings.hpp"

namespace usher::cli {

std::string outcome_of(const ProbeAnswer& answer) {
  return answer ? std::format("status {}", answer->status) : answer.error().why;
}

std::string webhook_url(const Config& config) {
  return completed_url(config.server.public_url) + "/api/payments/webhook";
}

StripeProbe::StripeProbe(const Config& config, const Secrets& secrets, Send send)
    : config_(config),
      secrets_(secrets),
      key_(secrets.stripe_key.value_or("")),
      send_(std::move(send)) {}

ProbeAnswer StripeProbe::ask(const std::string& key, const std::string& target,
                             const Form* form) const {
  HttpsCall request;
  request.url = completed_url(config_.payments.stripe_base_url) + target;
  request.headers = {"Authorization: Bearer " + key,
                     "Stripe-Version: " + std::string{stripe::pinned_version}};
  request.post = form;
  request.ca_file = config_.payments.stripe_ca_file;
  return send_(std::move(request));
}

ProbeAnswer StripeProbe::try_key() const { return ask(key_, "/v1/charges?limit=1"); }

bool StripeProbe::run(bool is_thorough, http::HealthList& list) {
  using enum http::HealthItem::Status;
  const stripe::Exchange charges{try_key()};
  if (charges.status() == 401 || charges.status() == 403) {
    list.push_back(
        {"stripe", failed, "Stripe refuses STRIPE_KEY (" + outcome_of(charges.http) + ").",
         "Set it to the secret key from Stripe's dashboard. A restricted key must be able to "
         "read and write charges."});
    return false;
  }
  if (!charges.succeeded() && charges.status() != stripe::throttled_status) {
    list.push_back({"stripe", failed, "Stripe cannot be reached: " + outcome_of(charges.http) + ".",
                    "Check payments.stripe_base_url, the firewall, and Stripe's status page."});
    return false;
  }
  list.push_back({"stripe", ok, "Stripe accepts STRIPE_KEY."});
  const bool has_webhook = find_webhook(list);
  const bool pays = is_thorough || !payment_ || payment_->status == warning;
  if (pays) payment_ = try_payment();
  list.push_back(*payment_);
  return pays && has_webhook && payment_->status == ok;
}

http::HealthItem StripeProbe::try_payment() const {
  using enum http::HealthItem::Status;
  const Currency& currency = currency_of(config_);
  const Form form{{"amount", std::to_string(stripe_amount(trial_amount(currency), currency))},
                  {"currency", std::string{currency.code}},
                  {"allowed_payment_method_types[0]", "card"},
                  {"description", "Health check of the ticket shop"},
                  {"metadata[probe]", stripe::probe_mark(secrets_.jwt_key.value_or(""))}};
  const stripe::Exchange made{ask(key_, "/v1/payment_intents", &form)};
  if (!made.succeeded() && made.is_undecided())
    return {"payments", warning,
            "Stripe gave no answer about a payment: " + outcome_of(made.http) + ".",
            "Look again later."};
  if (!made.succeeded())
    return {"payments", failed,
            "Stripe refuses to start a payment (" +
                stripe::as_code(made.error.code, outcome_of(made.http)) + ").",
            "Check that the account is activated, that it takes payments.currency, and that "
            "STRIPE_KEY can write PaymentIntents."};

  // The card form reads an intent in this way, so only the same account's key can.
  const std::string path = "/v1/payment_intents/" + percent_encoded(stripe::id_at(made.body, "id"));
  const std::string& page_key = config_.payments.stripe_publishable_key;
  const Form secret{{"client_secret", stripe::text_at(made.body, "client_secret")}}, nothing;
  const stripe::Exchange read{page_key.empty() ? made.http
                                               : ask(page_key, path + '?' + url_encoded(secret))};
  static_cast<void>(ask(key_, path + "/cancel", &nothing));  // without a card it cannot be paid
  if (read.succeeded() || read.is_undecided())
    return {"payments", ok, "Stripe starts payments in " + std::string{currency.code} + "."};
  return {"payments", failed, "Stripe refuses the publishable key (" + outcome_of(read.http) + ").",
          "Set payments.stripe_publishable_key to the key of the same account as STRIPE_KEY."};
}

// False if the shop cannot expect events.
bool StripeProbe::find_webhook(http::HealthList& list) const {
  using enum http::HealthItem::Status;
  if (config_.server.public_url.empty() || secrets_.stripe_webhook_secrets.empty()) return false;
  const stripe::Exchange endpoints{ask(key_, "/v1/webhook_endpoints?limit=100")};
  if (!endpoints.succeeded()) return true;  // a restricted key need not read them
  const std::string url = webhook_url(config_);
  const bool is_listed =
      std::ranges::any_of(stripe::at_path(endpoints.body, {"data"}), [&](const stripe::Json& each) {
        return stripe::text_at(each, "url") == url && stripe::text_at(each, "status") == "enabled";
      });
  if (is_listed)
    list.push_back({"webhook_endpoint", ok, "Stripe sends its events to " + url + "."});
  else
    list.push_back(
        {"webhook_endpoint", warning, "Stripe lists no enabled webhook for " + url + ".",
         "Register it in Stripe's dashboard, unless events reach this shop by another address."});
  return is_listed;
}

}  // namespace usher::cli
