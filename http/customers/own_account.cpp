// Viewing, downloading and closing one's own account: /api/users/me.
#include <utility>

#include "actors/market/identity/identity_service.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/listing.hpp"
#include "http/core/problem.hpp"
#include "http/customers/access.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"

namespace usher::http {
namespace own_account_routes {
namespace {

// GET /api/users/me  ->  200 | 401
Reply view(Context& context, const Request&, const AccountRow& account) {
  const auto brand = co_await context.market.identity.brand(context.call_by({}));
  auto text = json_of([&](JsonWriter& json) {
    write_account_fields(json.begin_object(), account.state);
    if (brand->identity.has_operator(account.state.user)) json.field("operator", true);
    json.end_object();
  });
  co_return private_json(200, std::move(text));
}

// GET /api/users/me/export?after  ->  200 | 400 | 401 | 429
// A large account comes in parts, each with a link to the next.
Reply download(Context& context, const Request& request, const AccountRow& account) {
  const UserId& user = account.state.user;
  constexpr std::string_view path = "/api/users/me/export";
  const auto scope = scope_of(context.history(), request, path, user.text);
  auto page = co_await read_page(request, context.options.pages, scope);
  page.limit = Holdings::rows_max;
  page.client = user.text;
  if (const auto wait_s =
          context.allowances[Allowance::downloads].refuse(user.text, context.steady_now()))
    co_return too_many_requests(*wait_s);
  auto holdings = co_await holdings_of(context.call_by(user), user, page);
  const auto payouts =
      co_await attempt(context.market.payments.payout_account(user, context.deadline()));
  if (!payouts && !is(payouts.error(), Rejection::not_found)) co_return problem(payouts.error());

  const auto next = holdings.next;
  AccountDocument document{account.state, std::move(holdings)};
  if (payouts) document.payout_account = payouts->id;
  auto response = co_await response_of(document_response(context, request, std::move(document)));
  if (response.status != 200) co_return response;
  if (next)
    response.header(
        "Link", "<" + std::string{path} + "?after=" + cursor_in(scope, *next) + ">; rel=\"next\"");
  response.header("Content-Disposition", "attachment; filename=\"usher-account.json\"");
  co_return response;
}

// DELETE /api/users/me {password}  ->  204 | 400 | 401 | 409 | 429
Reply remove(Context& context, const Request& request, const Body& body,
             const AccountRow& account) {
  co_await require_credentials(context, request, body, password_form, account);
  co_await close_as(context, account.state.user, account);
  Response response = no_content();
  set_cookie(response, context.options.auth, clearing_cookie(context.options.auth));
  co_return response;
}

}  // namespace
}  // namespace own_account_routes

void add_own_account_routes(Routes& routes) {
  routes.on("GET", "/api/users/me", {own_account_routes::view, own_account})
      .on("DELETE", "/api/users/me", takes(password_form, second_factor_form),
          {own_account_routes::remove, json_body, own_account})
      .on("GET", "/api/users/me/export", {own_account_routes::download, own_account});
}

}  // namespace usher::http
