#include "http/accounts/access.hpp"

#include <array>
#include <utility>

#include "actors/market/accounts/registration.hpp"
#include "actors/market/accounts/second_factors.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace {

Task<AccountRow> first_account_named(Invocation call, std::vector<Email> names) {
  for (const Email& name : names) {
    auto account = co_await attempt(find_account(call, name));
    if (account || !is(account.error(), Rejection::not_found)) co_return account;
  }
  const Refusal unknown{Rejection::not_found, 0, {}};
  co_return std::unexpected{unknown};
}

}  // namespace

Task<AccountRow> account_named(Context& context, Email name) {
  return find_account(context.call_by({}), std::move(name));
}

Task<AccountRow> account_by_address(Context& context, std::string address) {
  std::vector<Email> names;  // in the order in which signing in tries them
  names.push_back(former_account_name(address));
  if (auto name = account_name(address); name != names.front()) names.push_back(std::move(name));
  return first_account_named(context.call_by({}), std::move(names));
}

Task<AccountRow> account_by_id(Context& context, UserId user) {
  return context.market.accounts.account_of(std::move(user));
}

RouteTask<AccountRow> own_account(Context& context, const Request& request) {
  const auto session = co_await signed_in(context, request);
  const std::vector<AccountKey> keys = accounts_of(session);
  for (const AccountKey& key : keys) {
    const auto account = co_await attempt(context.market.accounts.get(key, context.deadline()));
    if (!account && !is(account.error(), Rejection::not_found))
      co_return std::unexpected{problem(account.error())};
    if (!account || account->state->user != session.user) continue;
    if (account->state->closed || session.version < account->state->session_version) break;
    AccountRow row{key, account->version, *account->state};
    co_return row;
  }
  co_return std::unexpected{not_authorized()};
}

Task<Seen<Account>> update_account(Context& context, AccountRow account, Account::Change change,
                                   std::string new_hash) {
  Account::Command command =
      Account::Update{account.state.user, change, account.state.password_hash, std::move(new_hash)};
  return learning_session_version(
      context, account.state.user,
      context.market.accounts.ask(account.id, std::move(command), context.ask_options()));
}

RouteTask<> require_password(Context& context, const Request& request, const Body& body,
                             const Form<Credentials>& password, AccountRow account) {
  co_await charge_caller(context, request, Allowance::sign_ins, context.market.now());
  const auto typed = co_await password.read(body);
  co_return co_await refuse_wrong_password(context, request, address_of(account),
                                           account.state.password_hash, typed,
                                           std::string{password.first_name()});
}

RouteTask<> require_code(Context& context, const Body& body, AccountRow account) {
  constexpr std::size_t code_bytes_max = 64;
  if (!account.state.second_factor) co_return {};
  const std::string typed = second_factor_form.read(body).value().substr(0, code_bytes_max);
  if (typed.empty()) {
    Response asks = field_error(
        code::second_factor_required,
        phrase("Enter the code from your authenticator app, or a recovery code"), "secondFactor");
    asks.status = 403;
    co_return std::unexpected{std::move(asks)};
  }
  co_return co_await use_second_factor(context.call_by({}), context.options.second_factor_keys,
                                       account.id, typed);
}

RouteTask<> require_credentials(Context& context, const Request& request, const Body& body,
                                const Form<Credentials>& password, AccountRow account) {
  constexpr DurationMs link_sign_in_ms = 15 * DurationMs{60'000};
  if (account.state.has_password()) {
    co_await require_password(context, request, body, password, account);
  } else {
    if (!has_session_of(context, request, account.state))
      co_return std::unexpected{not_authorized()};
    co_await require_recent_sign_in(context, request, link_sign_in_ms);
  }
  co_return co_await require_code(context, body, std::move(account));
}

std::expected<void, Response> require_recent_sign_in(const Context& context, const Request& request,
                                                     DurationMs age_ms_max) {
  const auto issued_s = context.claimed_session(request).value_or(Session{}).issued_s;
  // The token has whole seconds.
  if (issued_s && context.market.now() < (*issued_s + 1) * 1'000 + age_ms_max) return {};
  return std::unexpected{
      error_response(403, code::recent_sign_in_required, phrase("Sign in again to do this"))};
}

bool has_session_of(const Context& context, const Request& request, const Account::State& account) {
  const auto& session = context.claimed_session(request);
  return session && session->user == account.user && session->version >= account.session_version;
}

void write_account_fields(JsonWriter& json, const Account::State& account) {
  json.field("id", account.user.text);
  if (!account.closed) json.field("email", account.email);
  if (account.language) json.field("language", *account.language);
  json.field("confirmed", account.confirmed).field("blocked", account.blocked);
  if (account.is_proved) json.field("proved", true);
  if (account.is_proved && !account.has_password()) json.field("passwordless", true);
  if (const auto& factor = account.second_factor)
    json.key("secondFactor")
        .begin_object()
        .field("recoveryCodes", factor->recovery_digests.size())
        .end_object();
  json.field("closed", account.closed).field("createdAt", iso_time(account.created_at));
}

Response mail_is_off() {
  return error_response(409, code::mail_disabled,
                        phrase("This shop sends no mail. Contact its operator"));
}

Response address_is_unproved() {
  return error_response(403, code::address_unconfirmed,
                        phrase("Confirm your e-mail address first. Open the link in the "
                               "confirmation mail or a new sign-in link on this device"));
}

Response link_is_invalid() {
  return field_error(
      code::invalid_link,
      phrase("This link is incomplete, has expired or was already used. Request a new one"),
      "token");
}

}  // namespace usher::http
