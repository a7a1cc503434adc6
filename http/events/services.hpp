// Who asks for subscriptions: the operator, or a service by its token.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/events/delivery/subscription_door.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// What is shown once: easy to find where it should not be.
inline constexpr std::string_view token_prefix = "usher_";

struct Caller {
  bool is_operator = false;
  // As the operator: without a name, and all subjects.
  ServiceToken::Grant grant{{}, {}, {"*"}, 0};
  std::optional<TokenId> token = std::nullopt;
};

// 256 bits behind the prefix, from attempt_of(): a repeated request gets the same.
RouteTask<std::string> draw_secret(Context& context, const Request& request,
                                   std::string_view prefix);
[[nodiscard]] TokenId id_of_token(std::string_view secret);
[[nodiscard]] std::string id_text(const TokenId& id);

// 401: nobody, or by a token that has ended; 403: by one that is for something else.
RouteTask<Caller> caller_of(Context& context, const Request& request, Scope scope);
// nullopt: whoever asks shows no service token.
RouteTask<std::optional<Caller>> service_of(Context& context, const Request& request, Scope scope);

// For a stream that it has opened: whether its token has been revoked since.
[[nodiscard]] std::function<bool()> end_of_token(const Context& context, const Caller& caller);
// One that was revoked: what this node need not ask to know.
void hear_of_revocation(Context& context, const TokenId& token);

void add_subscription_routes(Routes& routes);
void add_delivery_routes(Routes& routes);
void add_token_routes(Routes& routes);

}  // namespace usher::http
