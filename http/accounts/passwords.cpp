// Changing and resetting a password, and confirming an address.
#include <utility>

#include "actors/market/accounts/password_service.hpp"
#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/customers/recovery.hpp"
#include "actors/market/organisations/oversight.hpp"
#include "base/text.hpp"
#include "http/accounts/access.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace password_routes {
namespace {

RouteTask<AccountRow> linked_account(Context& context, const Body& body, MailKind purpose) {
  const auto link =
      read_link_token(context.options.auth.key, purpose, token_in(body), context.market.now());
  if (!link) co_return std::unexpected{link_is_invalid()};
  auto account = co_await attempt(account_by_id(context, link->user));
  if (!account && !is(account.error(), Rejection::not_found))
    co_return std::unexpected{problem(account.error())};
  if (!account || account->state.closed ||
      (purpose == MailKind::reset_password && *link != link_for(account->state)))
    co_return std::unexpected{link_is_invalid()};
  if (account->state.blocked) co_return std::unexpected{account_blocked()};
  co_return *std::move(account);
}

// Ends all sessions. `overtaken` is the answer if another change came first.
RouteTask<AccountRow> set_password(Context& context, const Request& request, std::string password,
                                   AccountRow account, Response overtaken) {
  const auto hash =
      co_await context.market.passwords.hash_password(client_key(request.client), password);
  const auto updated =
      co_await attempt(update_account(context, account, Account::Change::set_password, hash));
  if (!updated && std::holds_alternative<Rejection>(updated.error().why))
    co_return std::unexpected{overtaken};
  if (!updated) co_return std::unexpected{problem(updated.error())};
  context.sign_in_guard->succeeded(address_of(account).text, request.client);
  // Whoever knew the old password may have invited somebody. The owners have had a mail about that.
  co_await attempt(
      distrust_member(context.call_by({}), account.state.user, /*has_changed_hands=*/false));
  AccountRow changed{account.id, updated->version, *updated->state};
  co_return changed;
}

// POST /api/users/password {currentPassword, password, secondFactor?}  ->  200 | 400 | 401 | 403 |
// 429
Reply change(Context& context, const Request& request, const Body& body,
             const AccountRow& account) {
  if (account.state.second_factor)
    co_await new_password_form.read(body);  // before a code is used up
  co_await require_credentials(context, request, body, current_password_form, account);
  const auto chosen = co_await new_password_form.read(body);
  const auto changed =
      co_await set_password(context, request, chosen.password, account, not_authorized());
  co_return begin_session(context, 200, changed.state);
}

// GET /api/users/password-reset  ->  200
Reply offers_reset(Context& context, const Request&) {
  const bool available = context.options.sends_mail();
  auto text = json_of(
      [&](JsonWriter& json) { json.begin_object().field("available", available).end_object(); });
  co_return json_response(200, std::move(text));
}

// POST /api/users/password-reset {email}  ->  202 | 400 | 409 | 429
// The answer does not tell whether the account exists or has reached its limit.
Reply request_reset(Context& context, const Request&, const Body& body) {
  if (!context.options.sends_mail()) co_return mail_is_off();
  const auto address = co_await address_form.read(body);
  const auto account = co_await attempt(account_by_address(context, address));
  if (!account && !is(account.error(), Rejection::not_found)) co_return problem(account.error());
  if (account) {
    const auto updated =
        co_await attempt(update_account(context, *account, Account::Change::request_reset));
    if (!updated && !is(updated.error(), Rejection::not_found)) co_return problem(updated.error());
  }
  co_return json_response(202, "{}");
}

// POST /api/users/password-reset/complete {token, password, secondFactor?}  ->  200 | 400 | 403 |
// 429
Reply complete_reset(Context& context, const Request& request, const Body& body) {
  const auto account = co_await linked_account(context, body, MailKind::reset_password);
  const auto chosen = co_await new_password_form.read(body);
  co_await require_code(context, body, account);
  if (!account.state.confirmed && !has_session_of(context, request, account.state))
    co_await end_grants(context.call_by({}), account.state.user);
  co_await update_account(context, account, Account::Change::confirm_address);
  const auto changed =
      co_await set_password(context, request, chosen.password, account, link_is_invalid());
  co_await attempt(note_proof(context, changed));
  co_return begin_session(context, 200, changed.state);
}

// POST /api/users/confirmation/complete {token}  ->  200 | 400 | 403
// Without the account's session, the reader of the mail may have confirmed a stranger's sign-up.
Reply complete_confirmation(Context& context, const Request& request, const Body& body) {
  const auto account = co_await linked_account(context, body, MailKind::confirm_address);
  const auto confirmed =
      co_await update_account(context, account, Account::Change::confirm_address);
  Response response = json_response(200, "{}");
  if (!has_session_of(context, request, account.state)) co_return response;
  // A link from before a change of address says nothing about the present one.
  if (!account.state.address_changed_at) co_await note_proof(context, account);
  const auto issued_s = context.claimed_session(request).value_or(Session{}).issued_s;
  if (issued_s) set_session_cookie(context, response, *confirmed.state, *issued_s * 1'000);
  co_return response;
}

// The first request has ended every session, so its repeat signs in with the new password.
Reply sign_in_again(Context& context, const Request& request, const Body& body, UserId user) {
  const auto account = co_await account_by_id(context, std::move(user));
  if (account.state.closed) co_return not_authorized();
  const auto checked =
      co_await attempt(require_password(context, request, body, password_form, account));
  if (!checked && checked.error().status == 400)
    co_return problem(rejected_as(Rejection::key_reused).error());
  if (!checked) co_return checked.error();
  co_await require_code(context, body, account);
  co_return begin_session(context, 200, account.state);
}

Reply replay_change(Context& context, const Request& request, const Body& body) {
  const auto& session = context.claimed_session(request);
  if (!session) co_return not_authorized();
  co_return co_await sign_in_again(context, request, body, session->user);
}

Reply replay_reset(Context& context, const Request& request, const Body& body) {
  const auto link = read_link_token(context.options.auth.key, MailKind::reset_password,
                                    token_in(body), context.market.now());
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
  routes
      .on("POST", "/api/users/password",
          takes(current_password_form, new_password_form, second_factor_form),
          {password_routes::change, json_body, own_account},
          replayed_by({password_routes::replay_change, json_body}))
      .on("GET", "/api/users/password-reset", password_routes::offers_reset)
      .on("POST", "/api/users/password-reset", takes(address_form),
          {password_routes::request_reset, sign_in_limit, json_body})
      .on("POST", "/api/users/password-reset/complete",
          takes(token_form, new_password_form, second_factor_form),
          {password_routes::complete_reset, sign_in_limit, json_body},
          replayed_by({password_routes::replay_reset, json_body}))
      .on("POST", "/api/users/confirmation", {password_routes::request_confirmation, own_account})
      .on("POST", "/api/users/confirmation/complete", takes(token_form),
          {password_routes::complete_confirmation, json_body});
}

}  // namespace usher::http
