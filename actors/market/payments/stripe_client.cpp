#include "actors/market/payments/stripe_client.hpp"

#include <algorithm>

#include "base/trace.hpp"

namespace usher::stripe {

HttpResult Client::get(const std::string& path, const Form& query) {
  constexpr std::size_t list_bytes_max = 4 << 20;  // a hundred objects with their metadata
  auto request = prepare(query.empty() ? path : path + "?" + url_encoded(query), {});
  request.body_bytes_max = list_bytes_max;
  return send(request);
}

HttpResult Client::post(const std::string& path, const std::string& key, const Form& form) {
  auto request = prepare(path, key);
  request.post = &form;
  return send(request);
}

HttpResult Client::post_json(const std::string& path, const std::string& key,
                             const std::string& json) {
  auto request = prepare(path, key);
  request.headers.emplace_back("Content-Type: application/json");
  request.body = &json;
  return send(request);
}

HttpsCall Client::prepare(const std::string& target, const std::string& key) {
  HttpsCall request;
  request.url = options_.base_url + target;
  request.headers = {"Authorization: Bearer " + options_.secret_key};
  request.headers.push_back("Stripe-Version: " + std::string{pinned_version});
  if (!key.empty()) request.headers.push_back("Idempotency-Key: " + key);
  if (const auto& parent = current_trace().parent; !parent.empty())
    request.headers.push_back("traceparent: " + std::string{parent.view()});
  request.timeout_ms = options_.timeout_ms;
  request.retry_header = "Stripe-Should-Retry";
  request.ca_file = options_.ca_file;
  request.connections = &connections_;
  return request;
}

// Stripe itself sends no Retry-After, but a proxy in front of it may.
HttpResult Client::send(const HttpsCall& request) {
  constexpr int first_server_error = 500;
  constexpr std::int64_t rest_s_max = 10;  // buyers are waiting
  if (std::chrono::steady_clock::now() < rests_until_.load())
    return std::unexpected{NoAnswer{"waiting for the gateway's Retry-After", false}};
  auto answer = call(request);
  const int status = answer ? answer->status : 0;
  if ((status == throttled_status || status >= first_server_error) && answer->retry_after_s > 0)
    rests_until_ = std::chrono::steady_clock::now() +
                   std::chrono::seconds{std::min(answer->retry_after_s, rest_s_max)};
  return answer;
}

}  // namespace usher::stripe
