// For the operator: the tokens of services. /api/admin/tokens
#include <algorithm>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "base/hex.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/requests/subscriptions.hpp"
#include "http/routes/events/services.hpp"
#include "http/routes/listing.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace {

constexpr std::string_view tokens_path = "/api/admin/tokens";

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
Reply list_tokens(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();

  const ListScope scope{std::string{tokens_path}, context.history()};
  auto page_request = read_page(request, context.options.pages, scope);
  if (!page_request) co_return list_problem(page_request.error());
  const auto page = co_await attempt(context.market.subscriptions.tokens(*page_request));
  if (!page) co_return list_problem(page.error());
  auto response = private_json(200, json_of([&](JsonWriter& json) {
                                 json.array(page->rows, [](JsonWriter& each, const auto& row) {
                                   write_token(each, row.id, row.state);
                                 });
                               }));
  add_next_link(response, request, tokens_path, scope, page->next, context.options.pages);
  co_return response;
}

// POST /api/admin/tokens {service, subjects?, scopes?, expiresInMs?}  ->  201 | 400 | 401 | 404 |
// 409 | 503. The only answer that has the token.
Reply post_token(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();

  auto unknown = unknown_parameters(request, {});
  if (!unknown.empty()) co_return problem(std::move(unknown));
  const auto body = co_await parse_object(request, context.options.body);
  auto grant = co_await read_grant(body, context.market.now());
  if (!all_nodes_read_scopes(grant.scopes))
    co_return error_response(409,
                             "Not all nodes support the scope cluster yet: upgrade them first");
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
  if (!is_operator(context.options.auth, request)) co_return not_authorized();
  TokenId id;
  const auto bytes = from_hex(request.path_param("id"));
  if (!bytes || bytes->size() != id.bytes.size()) co_return not_found();
  std::copy(bytes->begin(), bytes->end(), id.bytes.begin());
  ServiceToken::Command command = ServiceToken::Revoke{};
  co_await context.market.subscriptions.ask(id, std::move(command), context.ask_options());
  hear_of_revocation(context, id);
  co_return no_content();
}

}  // namespace

void add_token_routes(Routes& routes) {
  routes.on("GET", tokens_path, list_tokens)
      .on("POST", tokens_path, post_token, replayed_by(post_token))
      .on("DELETE", "/api/admin/tokens/:id", delete_token);
}

}  // namespace usher::http
