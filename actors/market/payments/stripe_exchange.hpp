// One response from Stripe, parsed, and whether it decides the request.
#pragma once

#include <utility>

#include "actors/market/payments/stripe_client.hpp"
#include "actors/market/payments/stripe_json.hpp"

namespace usher::stripe {

struct Exchange {
  explicit Exchange(HttpResult result)
      : http(std::move(result)),
        body(http ? parsed(http->body) : Json()),
        error(error_of(body).value_or(Error{})) {}

  [[nodiscard]] int status() const { return http ? http->status : 0; }
  [[nodiscard]] bool succeeded() const { return is_success(status()); }
  [[nodiscard]] bool is_undecided() const {
    return !http || http->should_retry.value_or(false) || is_passing(http->status, error) ||
           error.type == "idempotency_error";
  }
  // Stripe understood the request and refused it.
  [[nodiscard]] bool is_refusal() const {
    return !is_undecided() && status() != 401 && status() != 403 && !error.type.empty();
  }
  // Stripe will give this answer to every repeat under the same key.
  [[nodiscard]] bool is_stored_error() const {
    return status() == 500 && !error.type.empty() && !http->should_retry.value_or(false);
  }
  // For a failure that the call has no special handling for.
  [[nodiscard]] GatewayReply failure() const {
    if (!http) return Unknown{"no answer: " + http.error().why};
    if (status() == throttled_status) return Throttled{};
    if (is_undecided()) return Unknown{describe(*http, body)};
    return Misconfigured{describe(*http, body)};
  }

  HttpResult http;
  Json body;
  Error error;
};

}  // namespace usher::stripe
