// For the operator: listing, approving and blocking organisations. /api/admin/organisations

#include "actors/market/customers/blocking.hpp"
#include "actors/market/customers/recovery.hpp"
#include "http/accounts/access.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/problem.hpp"
#include "http/front/json.hpp"
#include "http/organisations/access.hpp"

namespace usher::http {
namespace approval_routes {
namespace {

using Ruling = Organisation::Ruling;

// Addresses are left out, because the operator looks them up with a reason.
void write_for_operator(JsonWriter& json, const Organisation::State& organisation) {
  begin_organisation(json, organisation).field("createdAt", iso_time(organisation.created_at));
  json.key("members").array(organisation.members, [](JsonWriter& out, const auto& member) {
    begin_member(out, member).end_object();
  });
  json.end_object();
}

Response operator_response(const Organisation::State& organisation) {
  return private_json(200,
                      json_of([&](JsonWriter& json) { write_for_operator(json, organisation); }));
}

// GET /api/admin/organisations?limit&after  ->  200 | 400 | 401 | 410 | 503
Reply list_all(Context& context, const Request& request, const Paging& paging) {
  const auto page =
      co_await page_from(context.market.list(Organisations{std::nullopt, paging.wanted}));
  const auto write = [](JsonWriter& json, const OrganisationRow& row) {
    write_for_operator(json, row.state);
  };
  co_return paging.response(request, page, write);
}

Task<Seen<Organisation>> named_in(Context& context, const Request& request) {
  return read_organisation(context.call_by(Principal::the_operator()),
                           UserId{std::string{request.path_param("id")}});
}

Reply replay_ruling(Context& context, const Request& request) {
  const auto found = co_await named_in(context, request);
  co_return operator_response(*found.state);
}

// The name that the operator has seen. Only an approval takes it.
const Form<std::optional<std::string>> seen_name_form{
    std::nullopt, {{"name", {}, as::Text{}, [](std::optional<std::string>& seen, std::string name) {
                      seen = std::move(name);
                    }}}};

// POST /api/admin/organisations/:id/{approve,block,unblock} {reason, name?}
//   ->  200 | 400 | 401 | 404 | 409 | 503
Reply rule(Ruling ruling, AuditAction action, Context& context, const Request& request,
           const Body& body) {
  const auto found = co_await named_in(context, request);
  const Organisation::State& before = *found.state;
  if (before.is_personal && ruling != Ruling::approve)
    co_return error_response(
        400, code::invalid_organisation,
        phrase("This is a user's own organisation: block or unblock the account"));
  const bool approves = ruling == Ruling::approve;
  if (approves && seen_name_form.read(body).value().value_or(before.name) != before.name)
    co_return error_response(409, code::invalid_organisation,
                             phrase("The organisation has another name now: {0}", before.name));
  co_await refuse_unless_audited(context, request, action, before.seller.text);
  const Organisation::Command command = Organisation::Rule{ruling};
  const auto if_version = approves ? std::optional{found.version} : std::nullopt;
  const auto ruled = co_await attempt(
      change_organisation(context.call_by({}), before.seller, command, if_version));
  if (!ruled && is(ruled.error(), Rejection::stale_version))
    co_return problem(failed_with(Failure::unavailable).error());  // a repeat checks the name again
  if (!ruled) co_return problem(ruled.error());
  if (approves || before.standing.is_dissolved) co_return operator_response(*ruled->state);
  const auto follow = ruling == Ruling::block ? stop_activity : resume_listings;
  const auto followed =
      co_await attempt(follow(context.call_by(Principal::the_operator()), before.seller));
  if (!followed) co_return problem(failed_with(Failure::unknown).error());  // a repeat finishes it
  co_return operator_response(*ruled->state);
}

// POST /api/admin/organisations/:id/owner {email, reason}  ->  200 | 400 | 401 | 404 | 503
Reply give_back(Context& context, const Request& request, const Body& body) {
  const auto found = co_await named_in(context, request);
  const auto email = co_await email_form.read(body);
  const auto account = co_await attempt(account_by_address(context, email));
  if (!account && !is(account.error(), Rejection::not_found)) co_return problem(account.error());
  if (!account || !account->state.is_active())
    co_return field_error(code::unknown_account, phrase("No account has this email address"),
                          "email");
  const UserId& seller = found.state->seller;
  if (found.state->is_personal && account->state.user != seller)
    co_return error_response(400, code::invalid_organisation,
                             phrase("A user's own organisation cannot go to another account"));
  co_await refuse_unless_audited(context, request, AuditAction::give_back_organisation,
                                 seller.text);
  const auto given = co_await give_back_organisation(context.call_by(Principal::the_operator()),
                                                     seller, account->state.user);
  co_return operator_response(*given.state);
}

}  // namespace
}  // namespace approval_routes

void add_approval_routes(Routes& routes) {
  using namespace approval_routes;
  const auto add = [&routes](std::string_view path, Ruling ruling, AuditAction action) {
    routes.on("POST", path,
              ruling == Ruling::approve ? takes(reason_form, seen_name_form) : takes(reason_form),
              {std::bind_front(rule, ruling, action), operator_only, json_body},
              replayed_by(replay_ruling));
  };
  routes.on("GET", "/api/admin/organisations",
            {list_all, operator_only, Paged{.has_large_rows = true}});
  routes.on("POST", "/api/admin/organisations/:id/owner", takes(email_form, reason_form),
            {approval_routes::give_back, operator_only, form_body}, replayed_by(replay_ruling));
  add("/api/admin/organisations/:id/approve", Ruling::approve, AuditAction::approve_organisation);
  add("/api/admin/organisations/:id/block", Ruling::block, AuditAction::block);
  add("/api/admin/organisations/:id/unblock", Ruling::unblock, AuditAction::unblock);
}

}  // namespace usher::http
