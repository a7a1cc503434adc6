#include "server/service_probes.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <utility>

#include "actors/market/outbound/https_call.hpp"
#include "base/host_port.hpp"
#include "server/customers.hpp"

namespace usher::cli {
namespace probes {
namespace {

// RFC 2606 keeps these names for examples, so there is nothing to ask.
bool is_example(const std::string& host) {
  constexpr std::array endings{".example", ".invalid", ".example.com", ".example.net",
                               ".example.org"};
  return std::ranges::any_of(
      endings, [dotted = '.' + host](const char* each) { return dotted.ends_with(each); });
}

MailTransportOptions impatient(MailTransportOptions options) {
  options.timeout_ms = ServiceProbes::probe_ms_max;
  return options;
}

}  // namespace
}  // namespace probes

ServiceProbes::ServiceProbes(const Config& config, const Secrets& secrets)
    : config_(config),
      stripe_(config, secrets, std::bind_front(&ServiceProbes::send, this)),
      mail_(probes::impatient(transport_options(config, secrets))) {}

ServiceProbes::Results ServiceProbes::run(bool is_thorough) {
  Results results;
  http::HealthList& list = results.items;
  if (config_.payments.uses_stripe()) results.expects_event = stripe_.run(is_thorough, list);
  if (config_.mail.is_on() && !config_.mail.smtp_url.empty()) list.push_back(try_mail_server());
  if (!config_.server.public_url.empty()) list.push_back(try_public_url());
  return results;
}

void ServiceProbes::abort() {
  is_aborted_ = true;
  mail_.abort();
}

ProbeAnswer ServiceProbes::send(HttpsCall request) const {
  const std::function<bool()> is_cancelled = [this] { return is_aborted(); };
  request.timeout_ms = probe_ms_max;
  request.is_cancelled = &is_cancelled;
  return call(request);
}

http::HealthItem ServiceProbes::try_mail_server() {
  using enum http::HealthItem::Status;
  const auto error = mail_.probe();
  if (!error) return {"mail_server", ok, "The mail server accepts the connection."};
  return {"mail_server", failed, "The mail server cannot be used: " + error->what + ".",
          "Check mail.smtp_url, mail.smtp_user and SMTP_PASSWORD. Mail waits for up to five days."};
}

http::HealthItem ServiceProbes::try_public_url() const {
  using enum http::HealthItem::Status;
  const std::string url = completed_url(config_.server.public_url);
  const std::string advice =
      "Set server.public_url to the address that buyers use, and check its DNS record, proxy and "
      "certificate. Links in mail start with it.";
  if (const auto parsed = base_url(url); parsed && probes::is_example(parsed->at.host))
    return {"public_url", failed, url + " is only an example.", advice};
  HttpsCall request;
  request.url = url + "/api/shop";
  const auto answer = send(std::move(request));
  if (answer && answer->status == 200 && answer->body.contains("\"guestCheckout\""))
    return {"public_url", ok, "A shop answers at " + url + "."};
  return {"public_url", failed, "No shop answers at " + url + ": " + outcome_of(answer) + ".",
          advice};
}

}  // namespace usher::cli
