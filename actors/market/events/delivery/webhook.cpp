#include "actors/market/events/delivery/webhook.hpp"

#include <curl/curl.h>
#include <netdb.h>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>

#include "actors/market/core/sealing.hpp"
#include "actors/market/outbound/https_call.hpp"
#include "base/hex.hpp"
#include "base/text.hpp"

namespace usher {
namespace {

constexpr std::size_t url_bytes_max = 2'000;
constexpr std::size_t answer_bytes_max = 64 * 1024;
constexpr DurationMs second = 1'000, minute = 60 * second, hour = 60 * minute;
constexpr std::int64_t retry_after_s_max = hour / second;

struct FreeUrl {
  void operator()(CURLU* url) const { curl_url_cleanup(url); }
};

std::optional<std::string> find(CURLU* url, CURLUPart part) {
  char* text = nullptr;
  std::optional<std::string> found;
  if (curl_url_get(url, part, &text, 0) == CURLUE_OK) found = text;
  curl_free(text);
  return found;
}

// It says so itself, so whoever makes the webhook can be told. Names may lead anywhere, and are
// judged when they are called.
bool is_private(std::string host) {
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  for (char& c : host) c = lower_ascii(c);
  if (host == "localhost" || host.ends_with(".localhost")) return true;
  addrinfo numeric{};
  numeric.ai_flags = AI_NUMERICHOST;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), nullptr, &numeric, &found) != 0) return false;
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> address{found, ::freeaddrinfo};
  return !is_public(*address->ai_addr);
}

// Of a URL without a user.
std::string_view host_in(std::string_view url) {
  const auto begin = url.find("://") + 3;
  return url.substr(begin, url.find_first_of("/:?#", begin) - begin);
}

// libcurl reads a host's name as the locale of the process has it, and a service has none: then no
// name beyond ASCII was ever found.
std::string with_ascii_host(std::string url) {
  const auto host = host_in(url);
  const auto begin = static_cast<std::size_t>(host.data() - url.data());
  return url.replace(begin, host.size(), ascii_domain(host));
}

}  // namespace

Phrase fault_of_webhook(std::string_view url, const WebhookOptions& options) {
  const std::string text{url};
  const std::unique_ptr<CURLU, FreeUrl> parsed{curl_url()};
  const bool is_right = parsed && text.size() <= url_bytes_max && !has_invisible(text) &&
                        text.find(' ') == std::string::npos &&
                        curl_url_set(parsed.get(), CURLUPART_URL, text.c_str(), 0) == CURLUE_OK;
  const bool is_secure = text.starts_with("https://");
  if (!is_right || (!is_secure && !text.starts_with("http://"))) return phrase("must be a URL");
  if (!is_secure && !options.http) return phrase("must begin with https://");
  if (find(parsed.get(), CURLUPART_USER) || find(parsed.get(), CURLUPART_PASSWORD))
    return phrase("must have no user or password");
  if (ascii_domain(host_in(text)).empty()) return phrase("must be a URL");
  if (!options.private_addresses && is_private(find(parsed.get(), CURLUPART_HOST).value_or("")))
    return phrase(
        "must not lead to a private address, unless webhooks.private_addresses allows that");
  return {};
}

std::string signature_of(const std::vector<std::string>& secrets, std::int64_t at_s,
                         std::string_view body) {
  const std::string time = std::to_string(at_s);
  std::string text = "t=" + time;
  for (const auto& secret : secrets)
    text += ",v1=" + to_hex(hmac_of(secret, (time + '.').append(body)));
  return text;
}

WebhookOutcome send_webhook(const WebhookAttempt& attempt, const WebhookOptions& options) {
  // It may be from a time when that was allowed.
  if (!options.http && !attempt.url.starts_with("https://"))
    return {.error = "blocked: the URL is not https, and webhooks.http is false"};
  HttpsCall request;
  request.url = with_ascii_host(attempt.url);
  request.headers = {
      "Content-Type: application/json",
      "User-Agent: Usher",
      "Expect:",
      "Usher-Event: " + attempt.event,
      "Usher-Delivery: " + std::to_string(attempt.delivery),
      "Usher-Signature: " + signature_of(attempt.secrets, attempt.at / second, attempt.body)};
  request.body = &attempt.body;
  request.timeout_ms = options.timeout_ms;
  request.body_bytes_max = answer_bytes_max;
  request.needs_body = false;
  request.public_only = !options.private_addresses;
  request.ca_file = options.ca_file;
  const auto answer = call(request);
  if (!answer && answer.error().is_address_blocked)
    return {.error =
                "blocked: the host resolves to a loopback or private address, and "
                "webhooks.private_addresses is false"};
  if (!answer) return {.error = answer.error().why};
  // Below 0: a moment that has passed.
  return {answer->status,
          std::clamp<std::int64_t>(answer->retry_after_s, 0, retry_after_s_max) * second};
}

DurationMs pause_after(std::uint64_t delivery, std::uint64_t random) {
  static constexpr std::array<DurationMs, webhook_deliveries_max> pauses = {
      1 * second, 30 * second, 2 * minute, 10 * minute, 30 * minute, 1 * hour,
      3 * hour,   6 * hour,    12 * hour,  24 * hour,   24 * hour,   24 * hour};
  const auto pause =
      pauses[std::min<std::size_t>(delivery == 0 ? 0 : delivery - 1, pauses.size() - 1)];
  constexpr DurationMs spread_of = 5;  // up to a fifth more
  return pause + static_cast<DurationMs>(random % static_cast<std::uint64_t>(pause / spread_of));
}

}  // namespace usher
