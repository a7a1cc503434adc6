#include "http/events/services.hpp"

#include <openssl/evp.h>

#include <utility>

#include "base/hex.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/partial_node.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/front/base64.hpp"
#include "http/front/bearer.hpp"
#include "http/front/errors.hpp"

namespace usher::http {
namespace {

// Revoked tokens are remembered among the sessions that have ended: no user has such an id.
UserId name_of(const TokenId& token) { return {"token\n" + id_text(token)}; }
constexpr std::uint64_t revoked = 1;

}  // namespace

RouteTask<std::string> draw_secret(Context& context, const Request& request,
                                   std::string_view prefix) {
  const auto claimed = co_await attempt_of(context, request);
  co_return std::string{prefix} + base64_url(claimed.secret);
}

TokenId id_of_token(std::string_view secret) {
  TokenId id;
  EVP_Digest(secret.data(), secret.size(), id.bytes.data(), nullptr, EVP_sha256(), nullptr);
  return id;
}

std::string id_text(const TokenId& id) {
  return to_hex({reinterpret_cast<const char*>(id.bytes.data()), id.bytes.size()});
}

RouteTask<std::optional<Caller>> service_of(Context& context, const Request& request, Scope scope) {
  const auto secret = bearer_token(request);
  if (!secret || !secret->starts_with(token_prefix)) co_return std::optional<Caller>{};
  const TokenId id = id_of_token(*secret);
  const auto token = co_await attempt(context.market.subscriptions.get(id, context.deadline()));
  if (!token && !is(token.error(), Rejection::not_found))
    co_return std::unexpected{problem(token.error())};
  if (!token || !token->state->is_in_force(context.market.now()))
    co_return std::unexpected{not_authorized()};
  if (!token->state->is_for(scope))
    co_return std::unexpected{error_response(403, code::scope_missing,
                                             phrase("The service token lacks the required scope"))};
  co_return std::optional{Caller{false, token->state->grant, id}};
}

RouteTask<Caller> caller_of(Context& context, const Request& request, Scope scope) {
  if (is_operator(context.options.auth, request)) co_return Caller{.is_operator = true};
  auto service = co_await service_of(context, request, scope);
  if (!service) co_return std::unexpected{not_authorized()};
  co_return *std::move(service);
}

std::function<bool()> end_of_token(const Context& context, const Caller& caller) {
  if (!caller.token) return {};
  auto has_ended = [versions = context.session_versions, name = name_of(*caller.token)] {
    return versions->has_ended(name, 0);
  };
  return rechecking(context, std::move(has_ended), [&context, id = *caller.token] {
    context.market.subscriptions.get(id, context.deadline())
        .start([known = context.session_versions, id, now = context.market.now(),
                steady_now = context.steady_now()](const Answered<Seen<ServiceToken>>& token) {
          if (token && !token->state->is_in_force(now))
            known->learn(name_of(id), revoked, steady_now);
        });
  });
}

void hear_of_revocation(Context& context, const TokenId& token) {
  context.session_versions->learn(name_of(token), revoked, context.steady_now());
}

}  // namespace usher::http
