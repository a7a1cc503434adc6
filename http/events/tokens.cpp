// For the operator: the tokens of services. /api/admin/tokens
#include <algorithm>
#include <utility>

#include "actors/market/events/delivery/subscription_door.hpp"
#include "base/hex.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/problem.hpp"
#include "http/events/services.hpp"
#include "http/events/subscription_forms.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace {

void write_token(JsonWriter& json, const TokenId& id, const ServiceToken::State& token,
                 std::string_view secret = {}) {
  json.begin_object().field("id", id_text(id)).field("service", token.grant.service);
  json.key("scopes").array(token.grant.scopes, [](JsonWriter& each, Scope scope) {
    for (const auto& [known, name] : scope_names)
      if (known == scope) each.text(name);
  });
  json.key("subjects").array(token.grant.subjects, [](JsonWriter& each, const std::string& text) {
    each.text(text);
  });
  json.field("createdAt", iso_time(token.issued_at));
  json.field("expiresAt", iso_time(token.grant.expires_at));
  if (!secret.empty()) json.field("token", secret);
  json.end_object();
}

// GET /api/admin/tokens?limit&after  ->  200 | 400 | 401 | 404 | 503
Reply list_tokens(Context& context, const Request& request, const Paging& paging) {
  const auto page = co_await page_from(context.market.subscriptions.tokens(paging.wanted));
  co_return paging.response(request, page, [](JsonWriter& each, const auto& row) {
    write_token(each, row.id, row.state);
  });
}

// POST /api/admin/tokens {service, subjects?, scopes?, expiresInMs?}  ->  201 | 400 | 401 | 404 |
// 409 | 503. The only answer that has the token.
Reply post_token(Context& context, const Request& request) {
  const auto body = co_await object_body(context, request);
  auto grant = co_await grant_form.read(body);
  grant.expires_at += context.market.now();
  const auto secret = co_await draw_secret(context, request, token_prefix);
  const TokenId id = id_of_token(secret);
  ServiceToken::Command command = ServiceToken::Issue{std::move(grant)};
  auto token = co_await attempt(
      context.market.subscriptions.ask(id, std::move(command), context.ask_options()));
  if (!token && is(token.error(), Rejection::already_exists))  // a repeat
    token = co_await attempt(context.market.subscriptions.get(id, context.deadline()));
  if (!token) co_return problem(token.error());
  co_return json_response(
      201, json_of([&](JsonWriter& json) { write_token(json, id, *token->state, secret); }));
}

// DELETE /api/admin/tokens/:id  ->  204 | 401 | 404 | 503
Reply delete_token(Context& context, const Request& request) {
  TokenId id;
  const auto bytes = from_hex(request.path_param("id"));
  if (!bytes || bytes->size() != id.bytes.size()) co_return not_found();
  std::copy(bytes->begin(), bytes->end(), id.bytes.begin());
  co_await revoke_service_token(context.call_by({}), id, id_text(id));
  hear_of_revocation(context, id);
  co_return no_content();
}

}  // namespace

void add_token_routes(Routes& routes) {
  const Route post_token_route{post_token, token_only};
  routes.on("GET", "/api/admin/tokens", {list_tokens, operator_only, Paged{}})
      .on("POST", "/api/admin/tokens", takes_only(grant_form), post_token_route,
          replayed_by(post_token_route))
      .on("DELETE", "/api/admin/tokens/:id", {delete_token, operator_only});
}

}  // namespace usher::http
