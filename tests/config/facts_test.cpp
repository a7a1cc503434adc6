// What follows from a node's keys, and what a live shop needs before it starts.
#include "config/facts.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace facts_test {

using namespace usher;

namespace {

using Names = std::set<std::string>;

struct Deployment {
  Config config;
  Secrets secrets;
  bool production = false;

  std::vector<ConfigError> start() { return apply_facts(config, secrets, production); }
  Names refused() {
    Names names;
    for (const ConfigError& error : start()) names.insert(error.key);
    return names;
  }
};

Deployment live_shop() {
  Deployment shop;
  shop.config = parse_config(R"(
    server = {public_url = "https://tickets.example", trusted_proxies = ["127.0.0.1"]}
    mail = {smtp_url = "smtp://mail.example:587", from = "tickets@tickets.example"}
    payments = {currency = "eur", stripe_publishable_key = "pk_live_1"}
    archive.url = "file:///archive"
  )",
                             "live.toml")
                    .value();
  shop.secrets.jwt_key = std::string(32, 'k');
  shop.secrets.stripe_key = "sk_live_1";
  shop.secrets.stripe_webhook_secrets = {"whsec_1"};
  shop.secrets.data_keys = {std::string(32, 'd')};
  return shop;
}

}  // namespace

TEST_CASE("with nothing set, the shop is a sandbox in which anybody may sell") {
  Deployment shop;
  CHECK(shop.refused().empty());
  CHECK(shop.config.payments.gateway == "sandbox");
  CHECK_FALSE(shop.config.is_live);
  CHECK_FALSE(shop.config.sellers_need_approval());
  CHECK_FALSE(shop.config.has_secure_cookies());
}

TEST_CASE("a test key selects Stripe and needs nothing else") {
  for (const char* key : {"sk_test_1", "rk_test_1", "sk_test_live_1"}) {
    Deployment shop;
    shop.secrets.stripe_key = key;
    CHECK(shop.refused().empty());
    CHECK(shop.config.payments.uses_stripe());
    CHECK_FALSE(shop.config.is_live);
  }
}

TEST_CASE("a live key, an unknown kind of key and --production each name all that is missing") {
  const Names needed{"JWT_KEY",
                     "USHER_DATA_KEY",
                     "STRIPE_WEBHOOK_SECRET",
                     "archive.url",
                     "mail.from",
                     "mail.smtp_url",
                     "payments.currency",
                     "server.public_url",
                     "payments.stripe_publishable_key",
                     "server.trusted_proxies"};
  for (const char* key : {"sk_live_1", "rk_live_1", "sk_1"}) {
    Deployment shop;
    shop.secrets.stripe_key = key;
    CHECK(shop.refused() == needed);
  }
  Deployment keyless;
  keyless.production = true;
  Names with_key = needed;
  with_key.insert("STRIPE_KEY");
  CHECK(keyless.refused() == with_key);
}

TEST_CASE("the facts alone make a live shop with approval and secure cookies") {
  Deployment shop = live_shop();
  CHECK(shop.refused().empty());
  CHECK(shop.config.is_live);
  CHECK(shop.config.payments.uses_stripe());
  CHECK(shop.config.sellers_need_approval());
  CHECK(shop.config.has_secure_cookies());
}

TEST_CASE("a live shop that terminates TLS needs no proxy") {
  Deployment shop = live_shop();
  shop.config.server.trusted_proxies.clear();
  shop.config.tls.cert = "cert.pem";
  CHECK(shop.refused().empty());
}

TEST_CASE("a live shop with payouts may choose a fee of 0") {
  const Config chosen =
      parse_config("payments = {connect = true, platform_fee_basis_points = 0}", "a.toml").value();
  Deployment shop = live_shop();
  shop.config.payments.connect = true;
  shop.config.has_chosen_fee = chosen.has_chosen_fee;
  CHECK(shop.refused().empty());
}

TEST_CASE("a live shop refuses each unsafe fact by its name, and shows no secret") {
  using Change = std::function<void(Config&, Secrets&)>;
  const std::vector<std::pair<std::string, Change>> table{
      {"JWT_KEY", [](Config&, Secrets& s) { s.jwt_key = std::string(31, 'k'); }},
      {"USHER_DATA_KEY", [](Config&, Secrets& s) { s.data_keys.emplace_back("kkk"); }},
      {"USHER_OPERATOR_TOKEN", [](Config&, Secrets& s) { s.operator_token = "kkk"; }},
      {"STRIPE_KEY", [](Config&, Secrets& s) { s.stripe_key = "pk_live_kkk"; }},
      {"STRIPE_KEY", [](Config& c, Secrets&) { c.payments.stripe_publishable_key = "pk_test_1"; }},
      {"server.profile", [](Config& c, Secrets&) { c.server.profile = "course"; }},
      {"server.profile", [](Config& c, Secrets&) { c.server.profile = "demo"; }},
      {"server.profile", [](Config& c, Secrets&) { c.server.profile = "rehearsal"; }},
      {"server.public_url", [](Config& c, Secrets&) { c.server.public_url = "http://a.example"; }},
      {"server.trusted_proxies", [](Config& c, Secrets&) { c.server.trusted_proxies.clear(); }},
      {"payments.platform_fee_basis_points",
       [](Config& c, Secrets&) { c.payments.connect = true; }},
      {"mail.enabled", [](Config& c, Secrets&) { c.mail.enabled = false; }},
      {"payments.gateway", [](Config& c, Secrets&) { c.payments.gateway = "sandbox"; }},
      {"payments.stripe_base_url",
       [](Config& c, Secrets&) { c.payments.stripe_base_url = "http://127.0.0.1"; }},
      {"payments.stripe_timeout",
       [](Config& c, Secrets&) { c.payments.stripe_timeout_ms = 100'000; }}};
  for (const auto& row : table) {
    CAPTURE(row.first);
    Deployment shop = live_shop();
    row.second(shop.config, shop.secrets);
    CHECK(shop.refused() == Names{row.first});
    CHECK_FALSE(to_text(shop.start()).contains("kkk"));
  }
}

TEST_CASE("--production refuses a test key") {
  Deployment shop = live_shop();
  shop.production = true;
  shop.secrets.stripe_key = "sk_test_1";
  shop.config.payments.stripe_publishable_key = "pk_test_1";
  CHECK(to_text(shop.start()).contains("takes no money"));
}

TEST_CASE("a named gateway must agree with the key") {
  Deployment keyless, with_key;
  keyless.config.payments.gateway = "stripe_intents";
  CHECK(keyless.refused() == Names{"STRIPE_KEY"});
  with_key.config.payments.gateway = "sandbox";
  with_key.secrets.stripe_key = "sk_test_1";
  CHECK(with_key.refused() == Names{"payments.gateway"});
}

TEST_CASE("a test shop's cluster needs JWT_KEY, and its mail server a public URL") {
  Deployment shop;
  shop.config.cluster.first_nodes = {"a:1", "b:1"};
  shop.config.mail.smtp_url = "smtp://mail.example:587";
  CHECK(shop.refused() == Names{"JWT_KEY", "server.public_url"});
}

TEST_CASE("a removed switch is refused at either value, in a file and in a flag") {
  for (const std::string key :
       {"accounts.invitation_needs_address", "accounts.refuse_common_passwords",
        "accounts.sellers_need_approval", "api.metrics_public", "api.strict", "auth.check_origin",
        "auth.cookie_secure", "payments.hold_payouts", "rate.count_by_proof",
        "tickets.transfer_needs_confirmation"}) {
    for (const std::string value : {"true", "false"}) {
      CAPTURE(key);
      const std::vector<Override> flags{{"--set", key, value}};
      const Loaded loaded = parse_config(std::string{key}.append("=").append(value), "f", flags);
      REQUIRE_FALSE(loaded);
      CHECK(loaded.error().size() == 2);
      for (const ConfigError& error : loaded.error()) CHECK(error.allowed.contains("was removed"));
    }
  }
}

TEST_CASE("no number turns a guard off") {
  for (const char* line :
       {"accounts.recent_sign_in = '0s'", "accounts.unapproved_bytes_max = 0",
        "accounts.unapproved_invitations_max = 0", "auth.cookie_samesite = 'off'",
        "auth.sign_out_delay_max = 'none'", "auth.token_ttl = 'none'", "health.every = '0s'",
        "orders.live_per_buyer_max = 0", "orders.repeated_holds_max = 0",
        "orders.unpaid_places_max = 0", "payments.declines_per_address_max = 0",
        "payments.declines_per_buyer_max = 0", "rate.links_per_minute_per_client = 0",
        "rate.requests_per_second_per_client = 0", "rate.signin_failures_free = 0",
        "rate.signins_per_minute_per_client = 0", "rate.signups_per_minute_per_client = 0",
        "shows.per_account_max = 0"}) {
    CAPTURE(line);
    CHECK_FALSE(parse_config(line, "f"));
  }
}

TEST_CASE("a copied file is also told of its weak defaults, which are valid if chosen") {
  const std::string weak = "accounts.password_length_min = 4\n";
  CHECK(parse_config(weak, "f"));
  CHECK(to_text(parse_config(weak + "api.strict = true", "f").error())
            .contains("f:1: accounts.password_length_min = 4: was the default before 0.6.0"));
}

TEST_CASE("a removed value is told to be deleted") {
  CHECK(to_text(parse_config(R"(payments.gateway = "stripe")", "f").error())
            .contains("was removed in 0.6.0; delete it"));
}

}  // namespace facts_test
