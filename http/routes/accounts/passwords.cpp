// Changing and resetting a password, and confirming an address.
#include <utility>

#include "actors/market/accounts/password_service.hpp"
#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/core/codec.hpp"
#include "base/text.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/accounts/users.hpp"
#include "http/routes/inputs.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace password_routes {
namespace {

RouteTask<AccountRow> linked_account(Context& context, const JsonValue& body, MailKind purpose) {
  const auto link = read_link_token(context.options.auth.key, purpose,
                                    body.as_text("token").value_or(""), context.market.now());
  if (!link) co_return tl::unexpected{link_is_invalid()};
  auto account = co_await attempt(account_by_id(context, link->user));
  if (!account && !is(account.error(), Rejection::not_found))
    co_return tl::unexpected{problem(account.error())};
  if (!account || account->state.closed ||
      (purpose == MailKind::reset_password && *link != link_for(account->state)))
    co_return tl::unexpected{link_is_invalid()};
  if (account->state.blocked) co_return tl::unexpected{account_blocked()};
  co_return *std::move(account);
}

// Ends all sessions and starts a new one. `overtaken` is the answer if another change came first.
Reply set_password(Context& context, const Request& request, const JsonValue& body,
                   AccountRow account, Response overtaken) {
  const auto chosen = co_await validate_sign_up(as_credentials(body, "password").root(),
                                                context.options.validation);
  const auto hash =
      co_await context.market.passwords.hash_password(client_key(request.client), chosen.password);
  const auto updated =
      co_await attempt(update_account(context, account, Account::Change::set_password, hash));
  if (!updated && std::holds_alternative<Rejection>(updated.error().why)) co_return overtaken;
  if (!updated) co_return problem(updated.error());
  context.sign_in_guard->succeeded(address_of(account).text, request.client);
  co_return begin_session(context, 200, *updated->state);
}

// POST /api/users/password {currentPassword, password}  ->  200 | 400 | 401 | 429
Reply change(Context& context, const Request& request, const JsonValue& body,
             const AccountRow& account) {
  co_await require_password(context, request, body, "currentPassword", account);
  co_return co_await set_password(context, request, body, account, not_authorized());
}

// GET /api/users/password-reset  ->  200
Reply offers_reset(Context& context, const Request&) {
  const bool available = context.options.sends_mail() && all_nodes_read_customer_records();
  auto text = json_of(
      [&](JsonWriter& json) { json.begin_object().field("available", available).end_object(); });
  co_return json_response(200, std::move(text));
}

// POST /api/users/password-reset {email}  ->  202 | 400 | 409 | 429
// The answer does not tell whether the account exists or has reached its limit.
Reply request_reset(Context& context, const Request&, const JsonValue& body) {
  if (!context.options.sends_mail()) co_return mail_is_off();
  if (!all_nodes_read_customer_records())
    co_return problem(failed_with(Failure::unavailable).value());
  const std::string address{trimmed(body.as_text("email").value_or(""))};
  if (!is_email(address))
    co_return field_error(code::invalid_email, phrase("Email must be valid"), "email");
  const auto account = co_await attempt(account_by_address(context, address));
  if (!account && !is(account.error(), Rejection::not_found)) co_return problem(account.error());
  if (account) {
    const auto updated =
        co_await attempt(update_account(context, *account, Account::Change::request_reset));
    if (!updated && !is(updated.error(), Rejection::not_found)) co_return problem(updated.error());
  }
  co_return json_response(202, "{}");
}

// POST /api/users/password-reset/complete {token, password}  ->  200 | 400 | 403 | 429
// POST /api/users/confirmation/complete {token}  ->  the same
// Either link proves that the user reads the address's mail.
Reply follow_link(MailKind purpose, Context& context, const Request& request,
                  const JsonValue& body) {
  const auto account = co_await linked_account(context, body, purpose);
  co_await update_account(context, account, Account::Change::confirm_address);
  if (purpose == MailKind::confirm_address) co_return json_response(200, "{}");
  co_return co_await set_password(context, request, body, account, link_is_invalid());
}

// The first request has ended every session, so its repeat signs in with the new password.
Reply sign_in_again(Context& context, const Request& request, const JsonValue& body, UserId user) {
  const auto account = co_await account_by_id(context, std::move(user));
  if (account.state.closed) co_return not_authorized();
  const auto checked =
      co_await attempt(require_password(context, request, body, "password", account));
  if (!checked && checked.error().status == 400)
    co_return problem(rejected_as(Rejection::key_reused).value());
  co_return checked ? begin_session(context, 200, account.state) : checked.error();
}

Reply replay_change(Context& context, const Request& request, const JsonValue& body) {
  const auto session = context.claimed_session(request);
  if (!session) co_return not_authorized();
  co_return co_await sign_in_again(context, request, body, session->user);
}

Reply replay_reset(Context& context, const Request& request, const JsonValue& body) {
  const auto link = read_link_token(context.options.auth.key, MailKind::reset_password,
                                    body.as_text("token").value_or(""), context.market.now());
  if (!link) co_return link_is_invalid();
  co_return co_await sign_in_again(context, request, body, link->user);
}

// POST /api/users/confirmation  ->  202 | 401 | 409
Reply request_confirmation(Context& context, const Request&, const AccountRow& account) {
  if (!context.options.sends_mail()) co_return mail_is_off();
  co_await update_account(context, account, Account::Change::request_confirmation);
  co_return json_response(202, "{}");
}

}  // namespace
}  // namespace password_routes

void add_password_routes(Routes& routes) {
  const auto link = [](MailKind purpose) {
    return Route{std::bind_front(password_routes::follow_link, purpose), sign_in_limit, json_body};
  };
  routes
      .on("POST", "/api/users/password", {password_routes::change, json_body, own_account},
          replayed_by({password_routes::replay_change, json_body}))
      .on("GET", "/api/users/password-reset", password_routes::offers_reset)
      .on("POST", "/api/users/password-reset",
          {password_routes::request_reset, sign_in_limit, json_body})
      .on("POST", "/api/users/password-reset/complete", link(MailKind::reset_password),
          replayed_by({password_routes::replay_reset, json_body}))
      .on("POST", "/api/users/confirmation", {password_routes::request_confirmation, own_account})
      .on("POST", "/api/users/confirmation/complete", link(MailKind::confirm_address));
}

}  // namespace usher::http
