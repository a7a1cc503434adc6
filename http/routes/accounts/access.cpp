#include "http/routes/accounts/access.hpp"

#include <array>
#include <utility>

#include "actors/market/accounts/registration.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/accounts/users.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace {

Task<AccountRow> first_account_named(Invocation call, std::vector<Email> names) {
  for (const Email& name : names) {
    auto account = co_await attempt(find_account(call, name));
    if (account || !is(account.error(), Rejection::not_found)) co_return account;
  }
  const Refusal unknown{Rejection::not_found, 0, {}};
  co_return tl::unexpected{unknown};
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
      co_return tl::unexpected{problem(account.error())};
    if (!account || account->state->user != session.user) continue;
    if (account->state->closed || session.version < account->state->session_version) break;
    AccountRow row{key, account->version, *account->state};
    co_return row;
  }
  co_return tl::unexpected{not_authorized()};
}

Task<Seen<Account>> update_account(Context& context, AccountRow account, Account::Change change,
                                   std::string new_hash) {
  Account::Command command =
      Account::Update{account.state.user, change, account.state.password_hash, std::move(new_hash)};
  return learning_session_version(
      context, account.state.user,
      context.market.accounts.ask(account.id, std::move(command), context.ask_options()));
}

JsonDocument as_credentials(const JsonValue& body, std::string_view field) {
  JsonDocument credentials;
  credentials.open(JsonValue::Kind::object, {});
  credentials.add(JsonValue::Kind::string, "email", "unused@example.com");
  if (const auto password = body.find(field))
    credentials.add(password->kind, "password", password->text);
  credentials.close();
  return credentials;
}

RouteTask<> require_password(Context& context, const Request& request, const JsonValue& body,
                             std::string field, AccountRow account) {
  if (const auto wait_s = context.sign_ins.refuse(request.client, context.market.now()))
    co_return tl::unexpected{too_many_requests(*wait_s)};
  const auto typed = validate_sign_in(as_credentials(body, field).root());
  if (!typed)
    co_return tl::unexpected{
        field_error(typed.error().front().code, typed.error().front().phrase, field)};
  co_return co_await refuse_wrong_password(context, request, address_of(account),
                                           account.state.password_hash, *typed, field);
}

void write_account_fields(JsonWriter& json, const Account::State& account) {
  json.field("id", account.user.text);
  if (!account.closed) json.field("email", account.email);
  if (account.language) json.field("language", *account.language);
  json.field("confirmed", account.confirmed).field("blocked", account.blocked);
  json.field("closed", account.closed).field("createdAt", iso_time(account.created_at));
}

Response mail_is_off() {
  return error_response(409, code::mail_disabled,
                        phrase("This shop sends no mail. Contact its operator"));
}

Response link_is_invalid() {
  return field_error(
      code::invalid_link,
      phrase("This link is incomplete, has expired or was already used. Request a new one"),
      "token");
}

}  // namespace usher::http
