// The items of the health list that follow from the settings and the node's metrics.
#include <algorithm>
#include <cmath>
#include <format>
#include <string>
#include <string_view>
#include <utility>

#include "actors/market/domain/price_text.hpp"
#include "server/health.hpp"
#include "server/settings.hpp"

namespace usher::cli {
namespace health_rules {
namespace {

using enum http::HealthItem::Status;
using Item = http::HealthItem;

constexpr std::int64_t minute_s = 60, hour_s = 60 * minute_s, day_s = 24 * hour_s;
constexpr std::int64_t archive_age_s_max = 5 * minute_s, backup_age_s_max = 2 * day_s;
constexpr std::int64_t unsettled_s_max = hour_s, certificate_s_min = 7 * day_s;
constexpr std::int64_t disk_percent_low = 20, disk_percent_min = 10;

struct Shop {
  const Config& config;
  const Secrets& secrets;
  const std::vector<http::Figure>& figures;
  std::int64_t now_s;

  // Zero if this node does not have it.
  [[nodiscard]] double value(std::string_view name) const {
    const auto found = std::ranges::find(figures, name, &http::Figure::name);
    return found == figures.end() ? 0 : found->value;
  }
  [[nodiscard]] std::int64_t whole(std::string_view name) const {
    return static_cast<std::int64_t>(value(name));
  }
  // What a shop with pretend money can do without is only a warning there.
  [[nodiscard]] Item::Status serious() const {
    return config.payments.uses_stripe() ? failed : warning;
  }
};

std::string time_text(std::int64_t seconds) {
  if (seconds < 2 * hour_s) return std::format("{} min", seconds / minute_s);
  return seconds < 2 * day_s ? std::format("{} hours", seconds / hour_s)
                             : std::format("{} days", seconds / day_s);
}

Item card_form(const Shop& shop) {
  if (!shop.config.payments.uses_stripe())
    return {"card_form", warning, "Payments are pretend, because STRIPE_KEY is not set.",
            "To take money, follow docs/operating/deployment.md."};
  if (shop.config.payments.stripe_publishable_key.empty())
    return {"card_form", failed, "The page has no card form, so buyers cannot pay there.",
            "Set payments.stripe_publishable_key."};
  return {"card_form", ok, "The page has a publishable key for its card form."};
}

// A stranger can send an event with a wrong signature, so that alone is no failure.
Item webhook(const Shop& shop) {
  if (shop.secrets.stripe_webhook_secrets.empty())
    return {"webhook", failed,
            "Stripe's events are refused, so disputes and some payments are noticed late.",
            "Register the webhook at Stripe, and set STRIPE_WEBHOOK_SECRET."};
  if (shop.value("usher_payment_webhook_failing") > 0)
    return {"webhook", failed, "This node refuses the events that Stripe sends.",
            "Set STRIPE_WEBHOOK_SECRET to the endpoint's signing secret, and check the clock."};
  const std::int64_t accepted = shop.whole("usher_payment_webhooks_total"),
                     refused = shop.whole("usher_payment_webhooks_rejected_total");
  const std::string counts = std::format(
      "Events from Stripe since this node started: {} accepted, {} refused.", accepted, refused);
  if (accepted > 0) return {"webhook", ok, counts};
  return {"webhook", warning, counts,
          refused > 0 ? "Check that STRIPE_WEBHOOK_SECRET is the endpoint's signing secret."
                      : "No event has arrived here yet. In a cluster, another node may have got "
                        "it. Otherwise see the webhook's deliveries in Stripe's dashboard."};
}

Item currency(const Shop& shop) {
  const std::string text = "Prices are in " + shop.config.payments.currency;
  if (shop.config.has_chosen_currency) return {"currency", ok, text + "."};
  return {"currency", warning, text + ", because no currency is set.",
          "Set payments.currency. For another one, start again with an empty data directory before "
          "you sell."};
}

Item mail_settings(const Shop& shop) {
  const Config& config = shop.config;
  if (!config.mail.is_on() || config.mail.smtp_url.empty())
    return {"mail_settings", shop.serious(), "No mail reaches buyers.",
            "Set mail.smtp_url: docs/operating/mail.md."};
  if (config.mail.from == MailSettings{}.from)
    return {"mail_settings", shop.serious(),
            "Mail has no sender of your own, so most servers refuse it.", "Set mail.from."};
  return {"mail_settings", ok, "Mail is sent from " + config.mail.from + "."};
}

Item signing_keys(const Shop& shop) {
  if (shop.value("usher_signing_keys_unreadable") > 0)
    return {"signing_keys", failed,
            "USHER_DATA_KEY does not open a key that signs tickets. If that is the current key, "
            "this node takes no payments and writes no archive.",
            "Put the shop's original USHER_DATA_KEY back, and restart."};
  if (shop.secrets.data_keys.empty() || shop.value("usher_signing_keys_unencrypted") > 0)
    return {"signing_keys", warning,
            "Whoever gets a backup can forge the tickets of an unencrypted signing key.",
            "Set USHER_DATA_KEY, and encrypt the signing keys: docs/reference/tickets.md."};
  return {"signing_keys", ok, "The keys that sign tickets are readable, and are stored encrypted."};
}

Item operator_token(const Shop& shop) {
  if (shop.secrets.operator_token)
    return {"operator_token", ok, "Commands on the server can reach this node."};
  return {"operator_token", warning,
          "Commands such as `usher backup --node` cannot reach this node.",
          "Set USHER_OPERATOR_TOKEN."};
}

Item copies(const Shop& shop) {
  if (!shop.config.archive.url.empty()) {
    const std::int64_t age_s = shop.whole("usher_archive_age_seconds");
    if (shop.value("usher_archive_failing") > 0 || age_s > archive_age_s_max)
      return {"backup", failed,
              "The archive is failing or slow, and is " + time_text(age_s) + " behind.",
              "The node's log says why. Check that the service may write to archive.url."};
    if (shop.config.is_live && !shop.config.cluster.is_on() &&
        shop.value("usher_archive_shares_disk") > 0)
      return {"backup", warning, "The archive is up to date, but on the same disk as the data.",
              "Use a bucket or another disk, or copy the archive to another machine."};
    return {"backup", ok,
            age_s == 0 && shop.config.cluster.is_on() ? "The archive is not behind on this node."
                                                      : "The archive is up to date."};
  }
  const std::int64_t taken_s = shop.whole("usher_backup_taken_seconds");
  const std::string advice = "Set archive.url, or run `usher backup` every day.";
  if (taken_s == 0) return {"backup", warning, "This node has no archive and no backup.", advice};
  const std::string text = "The newest backup is " + time_text(shop.now_s - taken_s) + " old.";
  return shop.now_s - taken_s > backup_age_s_max ? Item{"backup", failed, text, advice}
                                                 : Item{"backup", ok, text};
}

Item disk(const Shop& shop) {
  const std::int64_t percent = 100 * shop.whole("usher_disk_free_bytes") /
                               std::max<std::int64_t>(shop.whole("usher_disk_bytes"), 1);
  const std::string text = std::format("{}% of the data directory's disk is free.", percent);
  if (percent >= disk_percent_low) return {"disk", ok, text};
  return {"disk", percent < disk_percent_min ? failed : warning, text,
          "Make room. The node stops when its disk is full."};
}

Item outbox(const Shop& shop) {
  const std::string text =
      std::format("Mails that wait on this node: {}.", shop.whole("usher_mail_waiting"));
  if (shop.value("usher_mail_failing") == 0) return {"outbox", ok, text};
  return {"outbox", failed, text + " The last attempt has failed.",
          "The tab Mail of the operator's page shows the server's reply."};
}

Item money(const Shop& shop) {
  const std::string advice =
      "The tab Money of the operator's page lists them. See docs/operating/runbook.md.";
  if (shop.value("usher_ledger_awaits_reconciliation") > 0)
    return {"money", failed, "Refunds and payouts wait after a restore.",
            "Run `usher payments reconcile`: docs/operating/recovery.md."};
  if (const double unfunded = shop.value("usher_refunds_awaiting_funds"); unfunded > 0) {
    const Currency currency = currency_of(shop.config);
    const std::string sum =
        amount_with_currency({std::llround(unfunded * std::pow(10, currency.decimals))}, currency);
    return {"money", failed,
            "Refunds of " + sum + " wait, because the balance at Stripe is too low.",
            "Top up the balance with " + sum + " in Stripe's dashboard. Stripe then sends them."};
  }
  if (const auto waits_s = shop.whole("usher_oldest_unsettled_payment_seconds");
      waits_s > unsettled_s_max)
    return {"money", failed,
            "A payment or refund has had no outcome for " + time_text(waits_s) + ".",
            "`usher payments` lists them. See docs/operating/runbook.md."};
  std::string waiting;
  if (const auto disputes = shop.whole("usher_disputes_open"); disputes > 0)
    waiting += std::format(" Disputes that wait for a decision: {}.", disputes);
  if (shop.value("usher_ledger_owed") > 0) waiting += " Some buyers wait for a refund.";
  if (!waiting.empty()) return {"money", warning, waiting.substr(1), advice};
  return {"money", ok, "This node knows of no dispute or refund that waits."};
}

// Each has an item of its own, so that each is mailed. They are listed only while they apply.
void add_stuck_money(const Shop& shop, http::HealthList& list) {
  constexpr std::int64_t dispute_notice_s = 3 * day_s;
  const auto add = [&list](bool applies, const char* name, Item::Status status, const char* text,
                           const char* advice) {
    if (applies) list.push_back({name, status, text, advice});
  };
  const std::int64_t answer_in_s = shop.whole("usher_dispute_deadline_seconds") - shop.now_s;
  add(answer_in_s > 0 && answer_in_s < dispute_notice_s, "dispute", failed,
      "A dispute must be answered within three days.",
      "Submit evidence in Stripe's dashboard, or accept the dispute.");
  add(shop.value("usher_held_near_limit") > 0, "holding_limit", failed,
      "Some proceeds will reach Stripe's holding limit before their release.",
      "Release them in the tab Money of the operator's page, or refund the buyers.");
  add(shop.value("usher_payouts_refused") > 0, "payouts", failed,
      "Stripe refuses transfers or reversals for some payees.",
      "The node's log says why. See docs/operating/runbook.md.");
  add(shop.value("usher_tickets_stranded") > 0, "stranded", failed,
      "Some tickets came back to accounts that are closed.",
      "The tab Money of the operator's page lists them. Refund each one.");
  add(shop.value("usher_reconcile_differences") > 0, "differences", failed,
      "The last reconciliation with Stripe found differences that it could not repair.",
      "`usher payments reconcile` lists them. See docs/reference/payments.md.");
  add(shop.value("usher_ledger_payee_debts") > 0, "debts", warning,
      "Some payees owe the shop money.",
      "Their later proceeds pay it. The tab Money of the operator's page lists the debts.");
}

Item certificate(const Shop& shop) {
  const std::int64_t left_s = shop.whole("usher_certificate_ends_seconds") - shop.now_s;
  const std::string text = left_s < 0
                               ? "The TLS certificate is no longer valid."
                               : "The TLS certificate is valid for " + time_text(left_s) + ".";
  if (left_s >= certificate_s_min) return {"certificate", ok, text};
  return {"certificate", left_s < 0 ? failed : warning, text,
          "Renew it, and send the node SIGHUP."};
}

Item cluster(const Shop& shop) {
  const std::int64_t down = shop.whole("usher_shards_without_leader");
  if (down == 0) return {"cluster", ok, "Every shard has a leader."};
  return {"cluster", failed, std::format("Shards without a leader: {}.", down),
          "`usher cluster status` names the missing nodes."};
}

}  // namespace
}  // namespace health_rules

http::HealthList judge_health(const Config& config, const Secrets& secrets,
                              const std::vector<http::Figure>& figures, TimeMs now) {
  namespace rules = health_rules;
  const rules::Shop shop{config, secrets, figures, now / 1'000};
  http::HealthList list;
  for (const auto rule :
       {rules::card_form, rules::currency, rules::mail_settings, rules::signing_keys,
        rules::operator_token, rules::copies, rules::disk, rules::money})
    list.push_back(rule(shop));
  rules::add_stuck_money(shop, list);
  if (config.payments.uses_stripe()) list.push_back(rules::webhook(shop));
  if (config.mail.is_on()) list.push_back(rules::outbox(shop));
  if (config.tls.is_on()) list.push_back(rules::certificate(shop));
  if (config.cluster.is_on()) list.push_back(rules::cluster(shop));
  return list;
}

}  // namespace usher::cli
