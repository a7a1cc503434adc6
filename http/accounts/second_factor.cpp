// Setting up and removing an account's second factor: /api/users/second-factor.
#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/accounts/second_factors.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/organisations/founding.hpp"
#include "http/accounts/access.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"
#include "http/front/text.hpp"
#include "http/identity/shop_view.hpp"

namespace usher::http {
namespace second_factor_routes {
namespace {

constexpr DurationMs enrolment_ms = 3'600'000;

// No link gets around a second factor, so a stranger must not put one on somebody else's address.
RouteTask<AccountRow> enrolling_account(Context& context, const Request& request) {
  auto account = co_await own_account(context, request);
  if (context.options.sends_mail() && !account.state.is_proved)
    co_return std::unexpected{address_is_unproved()};
  co_return account;
}

RouteTask<Seen<Account>> set_factor(Context& context, AccountRow account,
                                    std::optional<SecondFactor> factor) {
  const Account::Command set =
      Account::SetSecondFactor{account.state.session_version, std::move(factor)};
  const auto changed = co_await attempt(learning_session_version(
      context, account.state.user,
      context.market.accounts.ask(account.id, set, context.ask_options())));
  if (changed) co_return *changed;
  co_return std::unexpected{
      is(changed.error(), Rejection::stale_version) ? not_authorized() : problem(changed.error())};
}

// POST /api/users/second-factor/secret  ->  200 | 401 | 403 | 503
Reply new_secret(Context& context, const Request&, const AccountRow& account) {
  const auto brand = co_await context.market.identity.brand(context.call_by({}));
  const std::string secret = new_totp_secret(), text = totp_secret_text(secret);
  const std::string issuer = percent_encoded(shop_name(*brand));
  const std::string token = enrolment_token(context.options.auth.key, account.state.user, secret,
                                            context.market.now() + enrolment_ms);
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object().field("secret", text).field("token", token);
                           json.field("uri", "otpauth://totp/" + issuer + ':' +
                                                 percent_encoded(account.state.email) +
                                                 "?secret=" + text + "&issuer=" + issuer);
                           json.end_object();
                         }));
}

const Form<std::string> first_code_form{std::nullopt, {{"code", {}, as::Text{}, itself}}};

// POST /api/users/second-factor {token, code, password, secondFactor?}  ->  200 | 400 | 401 | 403 |
// 429 | 503 It replaces an earlier one, whose code is `secondFactor`.
Reply set_up(Context& context, const Request& request, const Body& body,
             const AccountRow& account) {
  const std::string& key = context.options.auth.key;
  const auto secret =
      read_enrolment_token(key, account.state.user, token_in(body), context.market.now());
  if (!secret)
    co_return field_error(code::invalid_link, phrase("This set-up has expired. Start again"),
                          "token");
  const auto made = enrol(context.options.second_factor_keys, *secret,
                          first_code_form.read(body).value(), context.market.now());
  if (!made)
    co_return field_error(
        code::invalid_second_factor,
        phrase("The code is wrong. Check the time on your phone, and enter the next one"), "code");
  co_await require_credentials(context, request, body, password_form, account);
  const auto changed = co_await set_factor(context, account, made->factor);
  Response response =
      private_json(200, json_of([&](JsonWriter& json) {
                     json.begin_object().key("recoveryCodes");
                     json.array(made->recovery_codes,
                                [](JsonWriter& out, const std::string& each) { out.text(each); });
                     json.end_object();
                   }));
  set_session_cookie(context, response, *changed.state, context.market.now());
  co_return response;
}

// DELETE /api/users/second-factor {password, secondFactor}  ->  204 | 400 | 401 | 403 | 409 | 429 |
// 503
Reply remove(Context& context, const Request& request, const Body& body,
             const AccountRow& account) {
  if (!account.state.second_factor) co_return no_content();
  const auto organisations = co_await organisations_of(context.call_by({}), account.state.user);
  for (const OrganisationRow& row : organisations)
    if (row.state.needs_second_factor)
      co_return error_response(
          409, code::second_factor_missing,
          phrase("\"{0}\" requires a second factor. You can replace yours, but not remove it",
                 row.state.name));
  co_await require_credentials(context, request, body, password_form, account);
  const auto changed = co_await set_factor(context, account, std::nullopt);
  Response response = no_content();
  set_session_cookie(context, response, *changed.state, context.market.now());
  co_return response;
}

// DELETE /api/admin/accounts/:id/second-factor {reason}  ->  204 | 400 | 401 | 404 | 503
Reply remove_as_operator(Context& context, const Request& request) {
  const UserId user{std::string{request.path_param("id")}};
  const auto account = co_await account_by_id(context, user);
  if (account.state.closed) co_return not_found();
  co_await refuse_unless_audited(context, request, AuditAction::remove_second_factor, user.text);
  co_await set_factor(context, account, std::nullopt);
  co_return no_content();
}

}  // namespace
}  // namespace second_factor_routes

void add_second_factor_routes(Routes& routes) {
  using namespace second_factor_routes;
  // The first of two equal requests ends the session of the second, and uses up its code.
  routes
      .on("POST", "/api/users/second-factor/secret", {new_secret, enrolling_account},
          harmless_repeats)
      .on("POST", "/api/users/second-factor",
          takes(token_form, first_code_form, password_form, second_factor_form),
          {set_up, json_body, enrolling_account}, harmless_repeats)
      .on("DELETE", "/api/users/second-factor", takes(password_form, second_factor_form),
          {second_factor_routes::remove, json_body, own_account})
      .on("DELETE", "/api/admin/accounts/:id/second-factor", takes(reason_form),
          {remove_as_operator, operator_only});
}

}  // namespace usher::http
