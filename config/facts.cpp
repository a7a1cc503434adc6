#include "config/facts.hpp"

#include <cstddef>
#include <cstdint>
#include <format>
#include <string>
#include <utility>

#include "config/settings.hpp"

namespace usher {
namespace {

constexpr std::size_t key_bytes_min = 32;             // as long as the hash of HS256
constexpr std::size_t operator_token_bytes_min = 16;  // too long to guess over a network
constexpr std::string_view strong_key =
    "32 bytes or more, such as the output of `openssl rand -hex 32`";

// Collects the requirements that do not hold.
struct Requirements {
  const Config& config;
  const Secrets& secrets;
  std::vector<ConfigError> errors = {};

  void variable(bool holds, std::string name, std::string why) {
    if (!holds) errors.push_back({"environment", std::move(name), "", std::move(why)});
  }
  void setting(bool holds, std::string_view key, std::string why) {
    if (holds) return;
    errors.push_back(
        {"settings", std::string{key}, toml_value(*find_setting(key), config), std::move(why)});
  }

  void of_stripe() {
    const PaymentSettings& payments = config.payments;
    const std::string key = secrets.stripe_key.value_or("");
    const std::string& page_key = payments.stripe_publishable_key;
    variable(!key.empty(), "STRIPE_KEY",
             config.is_live ? "must be set in a live shop"
                            : "must be set: payments.gateway is " + payments.gateway);
    if (key.starts_with("pk_"))
      variable(false, "STRIPE_KEY",
               "must be the secret key, sk_... or rk_...; this is the publishable one");
    else if (!key.empty() && !page_key.empty() &&
             page_key.starts_with("pk_live_") == is_stripe_test_key(key))
      variable(false, "STRIPE_KEY",
               "and payments.stripe_publishable_key must both be live keys or both test keys");
    for (const std::string& secret : secrets.stripe_webhook_secrets)
      variable(secret.starts_with("whsec_") && secret != "whsec_", "STRIPE_WEBHOOK_SECRET",
               "must be the endpoint's signing secret, whsec_..., or several separated by commas");
    // A call that is abandoned too early may charge when nobody waits for it any more.
    constexpr std::int64_t pauses_ms = 1'000;
    setting(
        stripe_attempts_max * payments.stripe_timeout_ms + pauses_ms <=
            config.actors.job_time_ms_max,
        "payments.stripe_timeout",
        std::format("must be short enough that {} requests plus 1s fit into actors.job_time_max",
                    stripe_attempts_max));
  }

  void of_every_shop() {
    if (config.payments.uses_stripe())
      of_stripe();
    else
      setting(!secrets.stripe_key && !config.is_live, "payments.gateway",
              "takes no money, so it cannot be used with STRIPE_KEY or --production; delete it");
    for (const std::string& key : secrets.data_keys)
      variable(
          key.size() >= key_bytes_min, "USHER_DATA_KEY",
          "must have " + std::string{strong_key} + ", or be several such keys separated by commas");
  }

  void of_test_shop() {
    variable(!config.cluster.is_on() || secrets.jwt_key, "JWT_KEY",
             "must be set, and the same on all nodes of a cluster: it signs sessions and "
             "authenticates peers");
    setting(config.mail.smtp_url.empty() || !config.server.public_url.empty(), "server.public_url",
            "must be set with mail.smtp_url, because links in mail use it");
  }

  void of_live_shop() {
    const std::string needed = "must be set in a live shop";
    setting(config.server.profile == "shop", "server.profile",
            "is for test money, so a live key and --production refuse it");
    variable(secrets.jwt_key.value_or("").size() >= key_bytes_min, "JWT_KEY",
             needed + ", with " + std::string{strong_key});
    variable(!secrets.data_keys.empty(), "USHER_DATA_KEY",
             needed + ", with " + std::string{strong_key});
    variable(!secrets.operator_token || secrets.operator_token->size() >= operator_token_bytes_min,
             "USHER_OPERATOR_TOKEN", "must have 16 bytes or more");
    variable(!is_stripe_test_key(secrets.stripe_key.value_or("")), "STRIPE_KEY",
             "must not be a test key with --production: it takes no money");
    variable(!secrets.stripe_webhook_secrets.empty(), "STRIPE_WEBHOOK_SECRET",
             needed + ", so that it learns of disputes and refunds");
    const PaymentSettings& payments = config.payments;
    setting(!payments.stripe_publishable_key.empty(), "payments.stripe_publishable_key",
            needed + ", so that the page has a card form");
    setting(payments.stripe_base_url.starts_with("https://"), "payments.stripe_base_url",
            "must be https: it carries STRIPE_KEY");
    if (!config.has_chosen_currency)
      errors.push_back({"settings", "payments.currency", "",
                        needed + ". It cannot be changed later; a shop without one sold in usd"});
    if (payments.connect && !config.has_chosen_fee)
      errors.push_back({"settings", "payments.platform_fee_basis_points", "",
                        needed + " with payments.connect: Stripe's fees are paid from it. With 0, "
                                 "you pay them yourself"});
    setting(config.server.public_url.starts_with("https://"), "server.public_url",
            needed + ", and begin with https://");
    setting(config.tls.is_on() || !config.server.trusted_proxies.empty(), "server.trusted_proxies",
            needed + " without tls.cert: otherwise all visitors share the limits of their proxy");
    setting(config.mail.enabled, "mail.enabled", "must be true in a live shop");
    setting(!config.mail.smtp_url.empty(), "mail.smtp_url",
            needed + ", so that buyers get their tickets");
    setting(config.mail.from != MailSettings{}.from, "mail.from",
            needed + ": mail servers refuse this sender");
    setting(!config.archive.url.empty(), "archive.url",
            needed + ", so that a lost disk does not lose the sales");
  }
};

}  // namespace

bool is_stripe_test_key(std::string_view key) {
  return key.starts_with("sk_test_") || key.starts_with("rk_test_");
}

std::vector<ConfigError> apply_facts(Config& config, const Secrets& secrets, bool production) {
  const auto& key = secrets.stripe_key;
  config.is_live = production || (key && !is_stripe_test_key(*key));
  if (config.payments.gateway == "auto")
    config.payments.gateway = key || config.is_live ? "stripe_intents" : "sandbox";
  Requirements requirements{config, secrets};
  requirements.of_every_shop();
  if (config.is_live)
    requirements.of_live_shop();
  else
    requirements.of_test_shop();
  return std::move(requirements.errors);
}

}  // namespace usher
