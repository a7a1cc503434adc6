// Where an account's mail goes, and in which language.

#include "actors/market/accounts/registration.hpp"
#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/language/language.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "base/hex.hpp"
#include "http/accounts/access.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace address_routes {
namespace {

constexpr DurationMs link_ms = 86'400'000;

// The old address is told first, so that no change goes unannounced. An address that has an account
// gets no link, and nothing tells the caller so.
Task<> mail_links(Invocation call, MailId id, Account::State account, std::string email,
                  bool is_taken) {
  const Mail::Command notice = Mail::Queue{{MailKind::address_notice, account.user}, account.email};
  const auto notice_id = id_from_hash<MailId>(id.hex(), "notice");
  co_await call.market.outbox.ask(notice_id, notice, call.ask_options());
  if (is_taken) co_return {};
  const Mail::Command link = Mail::Queue{{.kind = MailKind::change_address,
                                          .to = account.user,
                                          .title = to_hex(link_for(account).password_mark),
                                          .until = call.market.now() + link_ms},
                                         email};
  co_await call.market.outbox.ask(id, link, call.ask_options());
  co_return {};
}

// POST /api/users/address {email, password}  ->  202 | 400 | 401 | 409 | 429 | 503
Reply request_change(Context& context, const Request& request, const Body& body,
                     const AccountRow& account) {
  const auto email = co_await email_form.read(body);
  if (!context.options.sends_mail()) co_return mail_is_off();
  if (!account.state.can_change_address())
    co_return problem(rejected_as(Rejection::address_not_changeable).error());
  co_await require_credentials(context, request, body, password_form, account);
  if (const auto wait_s = context.allowances[Allowance::buyers_mails].refuse(
          account.state.user.text, context.steady_now()))
    co_return too_many_requests(*wait_s);
  const auto other = co_await attempt(account_by_address(context, email));
  if (other && other->state.user == account.state.user)
    co_return field_error(code::email_in_use, phrase("Email in use"), "email");
  if (!other && !is(other.error(), Rejection::not_found)) co_return problem(other.error());
  const auto claimed = co_await attempt_of(context, request);
  co_await mail_links(context.call_by({}), MailId{claimed.id}, account.state, email,
                      other.has_value());
  co_return json_response(202, "{}");
}

// POST /api/users/address/complete {token, password}  ->  200 | 400 | 403 | 409 | 429 | 503
// With the password, a link that went to a mistyped address does not give the account away.
Reply complete_change(Context& context, const Request& request, const Body& body) {
  const auto link = read_link_token(context.options.auth.key, MailKind::change_address,
                                    token_in(body), context.market.now());
  if (!link) co_return link_is_invalid();
  const auto account = co_await attempt(account_by_id(context, link->user));
  if (!account && !is(account.error(), Rejection::not_found)) co_return problem(account.error());
  const bool is_done = account && account->state.email == link->new_address;
  if (!account || (!is_done && link->password_mark != link_for(account->state).password_mark))
    co_return link_is_invalid();
  if (!account->state.has_password() && !has_session_of(context, request, account->state))
    co_return error_response(401, code::not_authorized,
                             phrase("This account has no password. Sign in with its present "
                                    "address, and then open this link again"));
  co_await require_credentials(context, request, body, password_form, *account);
  if (is_done || account->state.blocked) co_return begin_session(context, 200, account->state);
  const TimeMs began = context.steady_now();
  const auto changed = co_await attempt(change_address(
      context.call_by({}), *account, account_name(link->new_address), link->new_address));
  if (!changed)
    co_return is(changed.error(), Rejection::stale_version) ? link_is_invalid()
                                                            : problem(changed.error());
  if (context.session_versions->is_on())
    context.session_versions->learn(link->user, changed->state->session_version, began);
  const AccountRow moved{account->id, changed->version, *changed->state};
  co_await attempt(note_proof(context, moved));
  co_return begin_session(context, 200, *changed->state);
}

const Form<std::string> language_form{
    code::invalid_parameter, {{"language", [](const FormField& field, std::string& tag) {
                                 tag = Language{field.as_text().value_or("")}.tag();
                                 if (tag.empty())
                                   field.report(phrase("The shop does not have this language"));
                               }}}};

// PUT /api/users/language {language}  ->  204 | 400 | 401 | 503
Reply put_language(Context& context, const Request&, const Body& body, const AccountRow& account) {
  const auto tag = co_await language_form.read(body);
  const Account::Command command = Account::SetLanguage{tag};
  co_await context.market.accounts.ask(account.id, command, context.ask_options());
  co_return no_content();
}

}  // namespace
}  // namespace address_routes

void add_address_routes(Routes& routes) {
  using namespace address_routes;
  routes
      .on("POST", "/api/users/address", takes(email_form, password_form, second_factor_form),
          {request_change, form_body, own_account})
      .on("POST", "/api/users/address/complete",
          takes(token_form, password_form, second_factor_form), {complete_change, json_body},
          harmless_repeats)
      .on("PUT", "/api/users/language", takes(language_form),
          {put_language, json_body, own_account});
}

}  // namespace usher::http
