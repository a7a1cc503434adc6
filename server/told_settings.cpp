#include "server/told_settings.hpp"

#include <openssl/sha.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>

#include "base/hex.hpp"
#include "config/settings.hpp"
#include "config/units.hpp"
#include "server/label.hpp"
#include "server/settings.hpp"

namespace usher::cli {

std::vector<Agreement> agreements_of(const Config& config, const Secrets& secrets) {
  // Nodes of release 0.5.0 compare this name.
  const std::string provider = config.payments.uses_stripe() ? "stripe" : "sandbox";
  const std::string currency = label_of(currency_of(config)).substr(label_prefix.size());
  std::vector<Agreement> all = {{"payments.currency", currency},
                                {"payments.gateway", provider},
                                {"orders.lifetime", duration_text(config.orders.lifetime_ms)}};
  if (secrets.stripe_key)
    all.push_back({"the kind of STRIPE_KEY", config.is_live ? "live" : "test"});
  return all;
}

Settings settings_of(const Config& config) {
  constexpr std::array<std::string_view, 11> sections = {
      "archive",  "waiting_room", "auth",    "accounts", "tickets",      "orders",
      "payments", "rate",         "readers", "webhooks", "subscriptions"};
  // Of sections that are about the machine.
  constexpr std::array<std::string_view, 13> others = {"server.profile",
                                                       "server.public_url",
                                                       "shows.per_account_max",
                                                       "mail.enabled",
                                                       "mail.smtp_url",
                                                       "mail.from",
                                                       "limits.request_line_bytes_max",
                                                       "limits.head_bytes_max",
                                                       "limits.headers_max",
                                                       "limits.body_bytes_max",
                                                       "limits.json_depth_max",
                                                       "cluster.heartbeat",
                                                       "cluster.election"};
  constexpr std::size_t value_bytes_max = 100;  // all of them are in a greeting
  Settings all;
  for (const Setting& setting : settings()) {
    const bool is_in_section =
        std::find(sections.begin(), sections.end(), setting.section) != sections.end();
    const bool is_for_machine = setting.name.ends_with("workers") || setting.name == "threads" ||
                                setting.name.ends_with("queue_max");
    const std::string key = setting.key();
    const bool is_other = std::find(others.begin(), others.end(), key) != others.end();
    if ((!is_in_section || is_for_machine) && !is_other) continue;
    std::string value = toml_value(setting, config);
    if (value.starts_with('"')) value = value.substr(1, value.size() - 2);
    all.push_back({key, value.substr(0, value_bytes_max)});
  }
  return all;
}

std::string digest_of(const Config& config) {
  const std::string text = render_toml(config);
  unsigned char hash[SHA256_DIGEST_LENGTH];
  SHA256(reinterpret_cast<const unsigned char*>(text.data()), text.size(), hash);
  constexpr std::size_t shown_bytes = 8;
  return to_hex({reinterpret_cast<const char*>(hash), shown_bytes});
}

}  // namespace usher::cli
