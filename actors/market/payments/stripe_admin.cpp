#include "actors/market/payments/stripe_admin.hpp"

#include <openssl/sha.h>

#include "actors/market/payments/stripe_objects.hpp"
#include "base/hex.hpp"

namespace usher::stripe {
namespace {

tl::unexpected<AdminFailure> admin_failure(const HttpResult& result) {
  using Kind = AdminFailure::Kind;
  if (!result)
    return tl::unexpected{AdminFailure{"no answer from the gateway: " + result.error().why}};
  AdminFailure failure{describe(*result, parsed(result->body))};
  if (is_success(result->status)) failure.why = "unexpected reply: " + failure.why;
  if (result->status == throttled_status) failure.kind = Kind::throttled;
  if (result->status == 400) failure.kind = Kind::rejected;
  return tl::unexpected{std::move(failure)};
}

// Null unless the request succeeded.
Json success_body(const HttpResult& result) {
  return result && is_success(result->status) ? parsed(result->body) : Json();
}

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

class StripeAdmin final : public GatewayAdmin {
 public:
  explicit StripeAdmin(Client& client) : client_(client) {}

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
    const auto text = request_text(account);
    const auto result =
        client_.post_json("/v2/core/accounts", "usher-account-" + request_digest(text), text);
    auto id = id_at(success_body(result), "id");
    if (id.empty()) return admin_failure(result);
    return id;
  }

  AdminResult<bool> is_account_ready(const std::string& account) override {
    const auto result = client_.get("/v2/core/accounts/" + percent_encoded(account),
                                    {{"include[0]", "configuration.recipient"}});
    const Json body = success_body(result);
    const auto status = text_at(at_path(body, {"configuration", "recipient", "capabilities",
                                               "stripe_balance", "stripe_transfers"}),
                                "status");
    if (id_at(body, "id") != account || status.empty()) return admin_failure(result);
    return status == "active";
  }

  // A link works once, so the request has no idempotency key.
  AdminResult<std::string> onboarding_link(const std::string& account,
                                           const std::string& return_url) override {
    Json link;
    link["account"] = account;
    link["use_case"]["type"] = "account_onboarding";
    link["use_case"]["account_onboarding"] = {{"refresh_url", return_url},
                                              {"return_url", return_url}};
    const auto result = client_.post_json("/v2/core/account_links", {}, request_text(link));
    auto url = text_at(success_body(result), "url");
    if (!url.starts_with("https://") && !url.starts_with("http://")) return admin_failure(result);
    return url;
  }

  AdminResult<GatewayPage> list(GatewayRecord::Kind kind, TimeMs since,
                                const std::string& after) override {
    Form query{{"created[gte]", std::to_string(since / 1'000)}, {"limit", "100"}};
    if (!after.empty()) query.emplace_back("starting_after", after);
    const auto result = client_.get(list_path(kind), query);
    const Json body = success_body(result);
    const auto next = next_cursor(body, after);
    if (!next) return admin_failure(result);
    GatewayPage page{{}, *next};
    for (const Json& object : body.at("data")) {
      page.records.push_back(parse_record(kind, object, client_.currency()));
      if (page.records.back().id.empty()) return admin_failure(result);
    }
    return page;
  }

 private:
  Client& client_;
};

}  // namespace

std::unique_ptr<GatewayAdmin> make_admin(Client& client) {
  return std::make_unique<StripeAdmin>(client);
}

}  // namespace usher::stripe
