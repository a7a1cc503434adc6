#include <openssl/sha.h>

#include <algorithm>
#include <atomic>
#include <cmath>

#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_client.hpp"
#include "actors/market/payments/stripe_exchange.hpp"
#include "actors/market/payments/stripe_metadata.hpp"
#include "actors/market/payments/stripe_objects.hpp"
#include "base/hex.hpp"
#include "base/invariant.hpp"
#include "base/log/log.hpp"

namespace usher::stripe {
namespace {

using AdminError = std::unexpected<AdminFailure>;

constexpr int pages_per_payee_max = 100;  // of a hundred transfers

std::string request_text(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string request_digest(const std::string& text) {
  unsigned char hash[SHA256_DIGEST_LENGTH];
  SHA256(reinterpret_cast<const unsigned char*>(text.data()), text.size(), hash);
  return to_hex({reinterpret_cast<const char*>(hash), sizeof hash});
}

const char* list_path(GatewayRecord::Kind kind) {
  switch (kind) {
    case GatewayRecord::Kind::intent:
      return "/v1/payment_intents";
    case GatewayRecord::Kind::charge:
      return "/v1/charges";
    case GatewayRecord::Kind::refund:
      return "/v1/refunds";
    case GatewayRecord::Kind::dispute:
      return "/v1/disputes";
    case GatewayRecord::Kind::transfer:
      break;
  }
  return "/v1/transfers";
}

Form page_query(TimeMs since, const std::string& after) {
  Form query{{"created[gte]", std::to_string(std::max<TimeMs>(since, 0) / 1'000)},
             {"limit", "100"}};
  if (!after.empty()) query.emplace_back("starting_after", after);
  return query;
}

std::string transfer_group(const UserId& payee) { return "usher-payee-" + payee.text; }

bool is_short_of_funds(const Exchange& reply) {
  return reply.is_refusal() && reply.error.code == "balance_insufficient";
}

class StripeAdmin final : public GatewayAdmin {
 public:
  explicit StripeAdmin(Client& client) : client_(client) {}

  std::uint64_t anomalies() const override { return anomalies_; }

  // ---- accounts

  AdminResult<std::string> create_account(const NewSeller& seller) override {
    Json account;
    if (!seller.email.empty()) account["contact_email"] = seller.email;
    account["dashboard"] = "express";
    account["identity"]["country"] = seller.country;
    account["defaults"]["responsibilities"] = {{"fees_collector", "application"},
                                               {"losses_collector", "application"}};
    Json& capabilities = account["configuration"]["recipient"]["capabilities"];
    capabilities["stripe_balance"]["stripe_transfers"]["requested"] = true;
    account["metadata"]["user"] = seller.user.text;
    const Exchange reply = post_account(account);
    if (reply.error.code != "capability_not_available_without_other_capability")
      return id_in(reply);
    // Some countries and platforms allow transfers only to accounts that can also take cards.
    account["configuration"]["merchant"]["capabilities"]["card_payments"]["requested"] = true;
    return id_in(post_account(account));
  }

  AdminResult<bool> is_account_ready(const std::string& account) override {
    const Exchange reply{client_.get("/v2/core/accounts/" + percent_encoded(account),
                                     {{"include[0]", "configuration.recipient"}})};
    const auto status = text_at(at_path(reply.body, {"configuration", "recipient", "capabilities",
                                                     "stripe_balance", "stripe_transfers"}),
                                "status");
    if (!reply.succeeded() || id_at(reply.body, "id") != account || status.empty())
      return failure_of(reply);
    return status == "active";
  }

  // A link works once, so these two requests have no idempotency key.
  AdminResult<std::string> onboarding_link(const std::string& account,
                                           const std::string& return_url) override {
    Json link;
    link["account"] = account;
    link["use_case"]["type"] = "account_onboarding";
    link["use_case"]["account_onboarding"] = {{"refresh_url", return_url},
                                              {"return_url", return_url}};
    return url_in(Exchange{client_.post_json("/v2/core/account_links", {}, request_text(link))});
  }

  AdminResult<std::string> dashboard_link(const std::string& account) override {
    const auto path = "/v1/accounts/" + percent_encoded(account) + "/login_links";
    return url_in(Exchange{client_.post(path, {}, {})});
  }

  // ---- payouts

  AdminResult<Transfer> create_transfer(const UserId& payee, const std::string& account,
                                        const PayoutStep& step) override {
    const auto post = [&](Form form, const char* key_suffix) {
      form.insert(form.end(), {{"destination", account},
                               {"transfer_group", transfer_group(payee)},
                               {"metadata[payout]", step.id.hex()},
                               {"metadata[payee]", payee.text}});
      const auto key = "usher-transfer-" + step.id.hex() + key_suffix;
      return Exchange{client_.post("/v1/transfers", key, form)};
    };
    Exchange reply = post(
        {{"amount", amount_text(step.amount)}, {"currency", std::string{client_.currency().code}}},
        "");
    if (is_short_of_funds(reply)) {
      const auto converted = in_settlement_currency(step);
      if (!converted) return AdminError{converted.error()};
      if (!converted->empty()) reply = post(*converted, "-converted");
    }
    if (!reply.succeeded()) {
      AdminFailure failure = payout_failure(reply, step).error();
      if (is_short_of_funds(reply))
        failure.why = "The shop's available balance at Stripe is too low for the transfer.";
      return AdminError{std::move(failure)};
    }
    const auto made = payout_in(reply.body);
    if (!made) return AdminError{made.error()};
    if (made->payee != payee || made->account != account || made->transfer.step != step.id ||
        made->transfer.amount != step.amount)
      return anomaly("the transfer " + made->transfer.reference + " is not the one requested");
    return made->transfer;
  }

  // It reads first, because the step's key may have expired.
  AdminResult<Transfer> reverse_transfer(const PayoutStep& step) override {
    const Transfer& before = step.reverses.value();
    const auto path = "/v1/transfers/" + percent_encoded(before.reference);
    const Exchange read{client_.get(path)};
    if (!read.succeeded()) return failure_of(read, /*may_reject=*/false);
    auto units = parse_units(read.body);
    if (!units || !is_transfer(read.body, before))
      return anomaly("the gateway's reply is not the transfer " + before.reference);
    INVARIANT(step.amount > Money{});
    const Money wanted{std::min(before.amount.minor, before.reversed.minor + step.amount.minor)};
    if (const std::int64_t missing = units->units_for(wanted, before.amount) - units->reversed;
        missing > 0) {
      const Form form{{"amount", std::to_string(missing)}, {"metadata[payout]", step.id.hex()}};
      const Exchange reply{
          client_.post(path + "/reversals", "usher-payout-reversal-" + step.id.hex(), form)};
      if (!reply.succeeded()) return payout_failure(reply, step);
      if (text_at(reply.body, "object") != "transfer_reversal" ||
          text_at(reply.body, "currency") != text_at(read.body, "currency") ||
          integer_at(reply.body, "amount") != missing ||
          id_at(reply.body, "transfer") != before.reference)
        return anomaly("the reversal of " + before.reference + " is not the one requested");
      units->reversed += missing;
    }
    Transfer transfer = before;
    transfer.reversed = units->reversed_of(before.amount);
    return transfer;
  }

  AdminResult<std::vector<Transfer>> transfers_to(const UserId& payee, TimeMs since) override {
    std::vector<Transfer> transfers;
    std::string cursor;
    for (int page = 0; page < pages_per_payee_max; ++page) {
      Form query = page_query(since, cursor);
      query.emplace_back("transfer_group", transfer_group(payee));
      const Exchange reply{client_.get("/v1/transfers", query)};
      const auto next = cursor_in(reply, cursor);
      if (!next) return AdminError{next.error()};
      for (const Json& object : reply.body.at("data")) {
        const auto payout = payout_in(object);
        if (!payout) return AdminError{payout.error()};
        if (payout->payee != payee)
          return anomaly("the transfer " + payout->transfer.reference + " is another payee's");
        transfers.push_back(payout->transfer);
      }
      if (next->empty()) return transfers;
      cursor = *next;
    }
    return anomaly("the gateway lists too many transfers to " + payee.text);
  }

  // ---- reconciliation

  AdminResult<GatewayPage> list(GatewayRecord::Kind kind, TimeMs since,
                                const std::string& after) override {
    const Exchange reply{client_.get(list_path(kind), page_query(since, after))};
    const auto next = cursor_in(reply, after);
    if (!next) return AdminError{next.error()};
    GatewayPage page{{}, *next};
    for (const Json& object : reply.body.at("data")) {
      page.records.push_back(parse_record(kind, object, client_.currency()));
      if (page.records.back().id.empty()) return failure_of(reply);
    }
    return page;
  }

  AdminResult<BalancePage> list_balance(TimeMs since, const std::string& after) override {
    Form query = page_query(since, after);
    query.emplace_back("expand[0]", "data.source");
    const Exchange reply{client_.get("/v1/balance_transactions", query)};
    // A restricted key may lack the permission.
    if (reply.status() == 403 && after.empty()) return BalancePage{{}, {}, false};
    const auto next = cursor_in(reply, after);
    if (!next) return AdminError{next.error()};
    BalancePage page{{}, *next};
    for (const Json& object : reply.body.at("data")) {
      auto change = parse_balance_change(object, client_.currency());
      if (!change) return anomaly(change.error().why);
      page.changes.push_back(*std::move(change));
    }
    return page;
  }

  AdminResult<std::string> cancel_lost_intent(const std::string& intent) override {
    const auto path = "/v1/payment_intents/" + percent_encoded(intent) + "/cancel";
    return id_in(Exchange{client_.post(path, {}, {})});
  }

  AdminResult<PaymentOrigin> origin_of_charge(const std::string& charge) override {
    const Exchange reply{client_.get("/v1/charges/" + percent_encoded(charge))};
    if (!reply.succeeded() || id_at(reply.body, "id") != charge) return failure_of(reply);
    return read_origin(reply.body, client_.currency());
  }

  AdminResult<std::string> address_of_account(const std::string& account) override {
    const Exchange reply{client_.get("/v2/core/accounts/" + percent_encoded(account))};
    if (!reply.succeeded() || id_at(reply.body, "id") != account) return failure_of(reply);
    return std::string{text_at(reply.body, "contact_email")};
  }

 private:
  AdminError anomaly(const std::string& why) {
    ++anomalies_;
    log::warn("unexpected gateway reply, nothing was posted", {{"why", why}});
    return AdminError{AdminFailure{"unexpected reply: " + why}};
  }

  // A successful reply gets here only if it is malformed.
  AdminError failure_of(const Exchange& reply, bool may_reject = true) {
    if (!reply.http)
      return AdminError{AdminFailure{"no answer from the gateway: " + reply.http.error().why}};
    AdminFailure failure{describe(*reply.http, reply.body)};
    if (reply.succeeded()) return anomaly(failure.why);
    if (reply.status() == throttled_status) failure.kind = AdminFailure::Kind::throttled;
    if (may_reject && reply.is_refusal() && reply.status() != 404)
      failure.kind = AdminFailure::Kind::rejected;
    return AdminError{std::move(failure)};
  }

  // The payee can read the reason of a refusal, so only the log has Stripe's own message.
  AdminError payout_failure(const Exchange& reply, const PayoutStep& step) {
    AdminFailure failure = failure_of(reply).error();
    log::warn("a transfer or its reversal failed",
              {{"payout", step.id.hex()}, {"why", failure.why}});
    if (failure.kind == AdminFailure::Kind::rejected)
      failure.why = std::string{"Stripe refused the "} + (step.reverses ? "reversal" : "transfer") +
                    " (" + words(reply.error.code, "no reason given") + ").";
    return AdminError{std::move(failure)};
  }

  // An account that converts the shop's currency never has a balance in it. This gives the amount
  // and currency of a transfer at the rate of the last charge, or nothing if that was not
  // converted. Later charges do not count, so that a repeat has the same parameters.
  AdminResult<Form> in_settlement_currency(const PayoutStep& step) {
    const Exchange reply{client_.get("/v1/balance_transactions",
                                     {{"type", "charge"},
                                      {"created[lte]", std::to_string(step.id.made_at() / 1'000)},
                                      {"limit", "100"},
                                      {"expand[0]", "data.source"}})};
    if (reply.status() == 403) return Form{};
    if (const auto listed = cursor_in(reply, {}); !listed) return AdminError{listed.error()};
    for (const Json& object : reply.body.at("data")) {
      const auto charge = parse_balance_change(object, client_.currency());
      if (!charge) return anomaly(charge.error().why);
      if (charge->account != LedgerAccount::charges || charge->rate == 0) continue;
      if (charge->currency == client_.currency().code) break;
      const auto units = std::llround(static_cast<double>(step.amount.minor) * charge->rate);
      Form form{{"amount", std::to_string(std::max(units, 1LL))}, {"currency", charge->currency}};
      add_converted_payout(form, step.amount, client_.currency());
      return form;
    }
    return Form{};
  }

  bool is_transfer(const Json& object, const Transfer& known) const {
    const auto payout = parse_payout(object, client_.currency());
    return payout && payout->transfer.reference == known.reference &&
           payout->transfer.amount == known.amount && payout->transfer.mode == client_.mode();
  }

  Exchange post_account(const Json& account) {
    const auto text = request_text(account);
    return Exchange{
        client_.post_json("/v2/core/accounts", "usher-account-" + request_digest(text), text)};
  }

  AdminResult<std::string> id_in(const Exchange& reply) {
    auto id = id_at(reply.body, "id");
    if (!reply.succeeded() || id.empty()) return failure_of(reply);
    return id;
  }

  AdminResult<std::string> url_in(const Exchange& reply) {
    auto url = text_at(reply.body, "url");
    if (!reply.succeeded() || !(url.starts_with("https://") || url.starts_with("http://")))
      return failure_of(reply);
    return url;
  }

  AdminResult<std::string> cursor_in(const Exchange& reply, const std::string& previous) {
    if (!reply.succeeded()) return failure_of(reply, /*may_reject=*/false);
    const auto next = next_cursor(reply.body, previous);
    if (!next) return anomaly(next.error().why);
    return *next;
  }

  AdminResult<GatewayPayout> payout_in(const Json& object) {
    auto payout = parse_payout(object, client_.currency());
    if (!payout) return anomaly(payout.error().why);
    if (payout->transfer.mode != client_.mode())
      return anomaly("the transfer " + payout->transfer.reference + " is in the other mode");
    return *std::move(payout);
  }

  std::string amount_text(Money amount) const {
    return std::to_string(stripe_amount(amount, client_.currency()));
  }

  Client& client_;
  std::atomic<std::uint64_t> anomalies_{0};
};

}  // namespace

std::unique_ptr<GatewayAdmin> make_admin(Client& client) {
  return std::make_unique<StripeAdmin>(client);
}

}  // namespace usher::stripe
