// Viewing, downloading and closing one's own account: /api/users/me.
#include <utility>

#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/customers/closing.hpp"
#include "http/routes/customers/holdings.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/sales/payment_access.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace own_account_routes {
namespace {

// GET /api/users/me  ->  200 | 401
asio::awaitable<Response> view(Context& context, const Request& request) {
  auto looking = own_account(context, request);
  const auto account = co_await std::move(looking);
  if (!account) co_return account.error();
  auto text = json_of([&](JsonWriter& json) {
    write_account_fields(json.begin_object(), account->state);
    json.end_object();
  });
  co_return private_json(200, std::move(text));
}

// GET /api/users/me/export?after  ->  200 | 400 | 401 | 429
// A large account comes in parts, each with a link to the next.
asio::awaitable<Response> download(Context& context, const Request& request) {
  auto looking = own_account(context, request);
  const auto account = co_await std::move(looking);
  if (!account) co_return account.error();
  const UserId& user = account->state.user;
  constexpr std::string_view path = "/api/users/me/export";
  const auto scope = scope_of(context.history(), request, path, user.text);
  PageLimits limits = context.options.pages;
  limits.any_parameters = true;
  auto page = read_page(request, limits, scope);
  if (!page) co_return list_problem(page.error());
  page->limit = Holdings::rows_max;
  page->client = user.text;
  if (const auto wait_s = context.downloads.refuse(user.text, context.steady_now()))
    co_return too_many_requests(*wait_s);
  auto reading = result_of(holdings_of(context.call_by(user), user, *page));
  auto holdings = co_await std::move(reading);
  if (!holdings) co_return problem(holdings.error());
  auto asking =
      result_of(context.market.payments, &PaymentService::payout_account, user, context.deadline());
  const auto payouts = co_await std::move(asking);
  if (!payouts && !is(payouts.error(), Rejection::not_found)) co_return problem(payouts.error());

  const auto next = holdings->next;
  AccountDocument document{account->state, *std::move(holdings)};
  if (payouts) document.payout_account = payouts->id;
  auto rendering = document_response(context, request, std::move(document));
  auto response = co_await std::move(rendering);
  if (response.status != 200) co_return response;
  if (next)
    response.header(
        "Link", "<" + std::string{path} + "?after=" + cursor_in(scope, *next) + ">; rel=\"next\"");
  response.header("Content-Disposition", "attachment; filename=\"usher-account.json\"");
  co_return response;
}

// DELETE /api/users/me {password}  ->  204 | 400 | 401 | 409 | 429
asio::awaitable<Response> remove(Context& context, const Request& request) {
  const auto body = customer_body(context, request);
  if (!body) co_return problem(body.error());
  auto looking = own_account(context, request);
  const auto account = co_await std::move(looking);
  if (!account) co_return account.error();
  auto checking = require_password(context, request, *body, "password", *account);
  const auto refusal = co_await std::move(checking);
  if (refusal) co_return *refusal;
  auto closing = close_as(context, account->state.user, *account);
  const auto closed = co_await std::move(closing);
  if (!closed) co_return problem(closed.error());
  Response response = no_content();
  set_cookie(response, context.options.auth, clearing_cookie(context.options.auth));
  co_return response;
}

}  // namespace
}  // namespace own_account_routes

void add_own_account_routes(Routes& routes) {
  routes.on("GET", "/api/users/me", own_account_routes::view)
      .on("DELETE", "/api/users/me", own_account_routes::remove)
      .on("GET", "/api/users/me/export", own_account_routes::download);
}

}  // namespace usher::http
