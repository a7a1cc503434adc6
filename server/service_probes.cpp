#include "server/service_probes.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "actors/market/outbound/https_call.hpp"
#include "base/host_port.hpp"
#include "server/customers.hpp"

namespace usher::cli {
namespace probes {
namespace {

using enum http::HealthItem::Status;

tl::expected<HttpsAnswer, NoAnswer> get(HttpsCall request, const std::atomic<bool>& is_aborted) {
  const std::function<bool()> is_cancelled = [&is_aborted] { return is_aborted.load(); };
  request.timeout_ms = ServiceProbes::probe_ms_max;
  request.is_cancelled = &is_cancelled;
  return call(request);
}

// Stripe's message is left out, because it quotes a part of a wrong key.
std::string outcome_of(const tl::expected<HttpsAnswer, NoAnswer>& answer) {
  return answer ? "status " + std::to_string(answer->status) : answer.error().why;
}

// RFC 2606 keeps these names for examples, so there is nothing to ask.
bool is_example(const std::string& host) {
  constexpr std::array endings{".example", ".invalid", ".example.com", ".example.net",
                               ".example.org"};
  return std::ranges::any_of(
      endings, [dotted = '.' + host](const char* each) { return dotted.ends_with(each); });
}

bool lists_endpoint(const std::string& body, const std::string& url) {
  const auto page = nlohmann::json::parse(body, nullptr, /*allow_exceptions=*/false);
  if (!page.is_object() || !page.contains("data")) return false;
  return std::ranges::any_of(page["data"], [&](const nlohmann::json& each) {
    return each.contains("url") && each["url"] == url && each.contains("status") &&
           each["status"] == "enabled";
  });
}

MailTransportOptions impatient(MailTransportOptions options) {
  options.timeout_ms = ServiceProbes::probe_ms_max;
  return options;
}

}  // namespace
}  // namespace probes

ServiceProbes::ServiceProbes(const Config& config, const Secrets& secrets)
    : config_(config),
      secrets_(secrets),
      mail_(probes::impatient(transport_options(config, secrets))) {}

http::HealthList ServiceProbes::run() {
  http::HealthList list;
  if (config_.payments.uses_stripe()) try_stripe(list);
  if (config_.mail.is_on() && !config_.mail.smtp_url.empty()) list.push_back(try_mail_server());
  if (!config_.server.public_url.empty()) list.push_back(try_public_url());
  return list;
}

void ServiceProbes::abort() {
  is_aborted_ = true;
  mail_.abort();
}

void ServiceProbes::try_stripe(http::HealthList& list) const {
  using namespace probes;
  const auto ask = [this](const char* target) {
    HttpsCall request;
    request.url = completed_url(config_.payments.stripe_base_url) + target;
    request.headers = {"Authorization: Bearer " + secrets_.stripe_key.value_or("")};
    request.ca_file = config_.payments.stripe_ca_file;
    return probes::get(std::move(request), is_aborted_);
  };
  const auto payments = ask("/v1/charges?limit=1");
  if (payments && (payments->status == 401 || payments->status == 403))
    return list.push_back({"stripe", failed,
                           "Stripe refuses STRIPE_KEY (" + outcome_of(payments) + ").",
                           "Copy the secret key from Stripe's dashboard. A restricted key must be "
                           "able to read and write charges."});
  if (!payments || (payments->status != 200 && payments->status != 429))
    return list.push_back(
        {"stripe", failed, "Stripe cannot be reached: " + outcome_of(payments) + ".",
         "Check payments.stripe_base_url, the firewall, and Stripe's status page."});
  list.push_back({"stripe", ok, "Stripe accepts STRIPE_KEY."});

  if (config_.server.public_url.empty()) return;
  const auto endpoints = ask("/v1/webhook_endpoints?limit=100");
  if (!endpoints || endpoints->status != 200) return;  // a restricted key need not read them
  const std::string url = completed_url(config_.server.public_url) + "/api/payments/webhook";
  if (lists_endpoint(endpoints->body, url))
    list.push_back({"webhook_endpoint", ok, "Stripe sends its events to " + url + "."});
  else
    list.push_back(
        {"webhook_endpoint", warning, "Stripe lists no enabled webhook for " + url + ".",
         "Register it in Stripe's dashboard, unless events reach this shop by another address."});
}

http::HealthItem ServiceProbes::try_mail_server() {
  using enum http::HealthItem::Status;
  const auto error = mail_.probe();
  if (!error) return {"mail_server", ok, "The mail server accepts the connection."};
  return {"mail_server", failed, "The mail server cannot be used: " + error->what + ".",
          "Check mail.smtp_url, mail.smtp_user and SMTP_PASSWORD. Mail waits for up to five days."};
}

http::HealthItem ServiceProbes::try_public_url() const {
  using namespace probes;
  const std::string url = completed_url(config_.server.public_url);
  const std::string advice =
      "Set server.public_url to the address that buyers use, and check its DNS record, proxy and "
      "certificate. Links in mail start with it.";
  if (const auto parsed = base_url(url); parsed && is_example(parsed->at.host))
    return {"public_url", failed, url + " is only an example.", advice};
  HttpsCall request;
  request.url = url + "/api/shop";
  const auto answer = probes::get(std::move(request), is_aborted_);
  if (answer && answer->status == 200 &&
      answer->body.find("\"guestCheckout\"") != std::string::npos)
    return {"public_url", ok, "A shop answers at " + url + "."};
  return {"public_url", failed, "No shop answers at " + url + ": " + outcome_of(answer) + ".",
          advice};
}

}  // namespace usher::cli
