// The accounts that operate the shop: /api/admin/operators.
#include "http/accounts/operators.hpp"

#include <utility>

#include "actors/market/customers/operators.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "http/accounts/access.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace operator_routes {
namespace {

// The change stands even if its mail cannot be queued.
RouteTask<> tell_operators(Context& context, MailKind kind, UserId concerned) {
  if (context.options.sends_mail())
    co_await attempt(mail_operator_change(context.call_by({}), kind, concerned));
  co_return {};
}

RouteTask<bool> is_listed(Context& context, UserId user) {
  const auto shop = co_await context.market.identity.current(context.call_by({}));
  co_return shop.has_operator(user);
}

// GET /api/admin/operators  ->  200 | 401 | 503
Reply list(Context& context, const Request&) {
  const auto accounts = co_await operator_accounts(context.call_by({}));
  const auto write = [](JsonWriter& json, const AccountRow& account) {
    write_account_fields(json.begin_object(), account.state);
    json.end_object();
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(accounts, write); }));
}

// POST /api/admin/operators {email, reason}  ->  204 | 400 | 401 | 403 | 409 | 503
// Anybody can sign up with another person's address, so the address must be proved.
Reply add(Context& context, const Request& request, const Body& body) {
  const auto email = co_await email_form.read(body);
  const auto account = co_await attempt(account_by_address(context, email));
  if (!account && !is(account.error(), Rejection::not_found)) co_return problem(account.error());
  if (!account || !account->state.is_active() ||
      (context.options.sends_mail() && !account->state.is_proved))
    co_return field_error(
        code::unknown_account,
        phrase("No account has confirmed this address. Ask its owner to sign in with a link first"),
        "email");
  const UserId user = account->state.user;
  co_await refuse_unless_audited(context, request, AuditAction::add_operator, user.text);
  const bool was_listed = co_await is_listed(context, user);
  co_await add_operator(context.call_by({}), user, /*must_be_first=*/false);
  if (!was_listed) co_await tell_operators(context, MailKind::operator_added, user);
  co_return no_content();
}

// DELETE /api/admin/operators/:id {reason}  ->  204 | 400 | 401 | 403 | 404 | 503
Reply remove(Context& context, const Request& request) {
  const UserId user{std::string{request.path_param("id")}};
  if (!OrderId::parse(user.text)) co_return not_found();
  if (user.text == request.verified_as)  // so the last one stays
    co_return error_response(400, code::invalid_parameter,
                             phrase("You cannot remove yourself. Ask another operator"));
  co_await refuse_unless_audited(context, request, AuditAction::remove_operator, user.text);
  co_await remove_operator(context.call_by({}), user);
  co_await tell_operators(context, MailKind::operator_removed, user);
  co_return no_content();
}

}  // namespace
}  // namespace operator_routes

RouteTask<> admit_operator(Context& context, const Request& request) {
  if (request.headers.joined(role_header) != "operator")
    co_return std::unexpected{
        error_response(400, code::invalid_parameter, phrase("Usher-Role must be \"operator\""))};
  const auto account = co_await own_account(context, request);
  co_await require_operator(context.call_by({}), account.state);
  request.verified_as = account.state.user.text;
  co_return {};
}

RouteTask<AccountRow> follow_operator_link(Context& context, const Request& request,
                                           OperatorLink link, AccountRow account) {
  const UserId user = account.state.user;
  const std::string reason = "A link from the server's command line";
  const bool was_listed = co_await operator_routes::is_listed(context, user);
  const auto action = was_listed ? AuditAction::operator_link : AuditAction::add_operator;
  co_await record_audit(context, request, action, user.text, reason);
  const auto added =
      co_await attempt(add_operator(context.call_by({}), user, link == OperatorLink::first));
  if (!added)
    co_return std::unexpected{
        is(added.error(), Rejection::already_exists) ? link_is_invalid() : problem(added.error())};
  if (!was_listed && link != OperatorLink::first)
    co_await operator_routes::tell_operators(context, MailKind::operator_added, user);
  if (link != OperatorLink::recovery || !account.state.second_factor) co_return account;
  co_await record_audit(context, request, AuditAction::remove_second_factor, user.text, reason);
  const Account::Command remove = Account::SetSecondFactor{account.state.session_version, {}};
  const auto changed = co_await learning_session_version(
      context, user, context.market.accounts.ask(account.id, remove, context.ask_options()));
  account.version = changed.version;
  account.state = *changed.state;
  co_return account;
}

void add_operator_routes(Routes& routes) {
  routes.on("GET", "/api/admin/operators", {operator_routes::list, operator_only})
      .on("POST", "/api/admin/operators", takes(email_form, reason_form),
          {operator_routes::add, operator_only, json_body})
      .on("DELETE", "/api/admin/operators/:id", takes(reason_form),
          {operator_routes::remove, operator_only});
}

}  // namespace usher::http
