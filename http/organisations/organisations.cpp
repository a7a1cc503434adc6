// A user's organisations: list, found, read and rename. /api/organisations
#include <algorithm>
#include <map>
#include <utility>

#include "actors/market/organisations/membership.hpp"
#include "http/accounts/access.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/front/json.hpp"
#include "http/organisations/access.hpp"

namespace usher::http {
namespace organisation_routes {
namespace {

// A user's own organisation before it has a record.
Organisation::State unnamed(const UserId& user) {
  Organisation::State own;
  own.seller = user;
  own.members.push_back({user, MemberRole::owner});
  own.is_personal = true;
  return own;
}

// GET /api/organisations  ->  200 | 401 | 503
Reply list(Context& context, const Request&, const OrganisationRequest& asked) {
  const auto rows = co_await organisations_of(context.call_by(asked.user), asked.user);
  std::vector<Organisation::State> all(1, unnamed(asked.user));
  for (const OrganisationRow& row : rows)
    if (row.state.member(asked.user))
      (row.state.seller == asked.user ? all.front() : all.emplace_back()) = row.state;
  const auto write = [&](JsonWriter& json, const Organisation::State& each) {
    begin_organisation(json, each).field("role", name_of(each.member(asked.user)->role));
    json.end_object();
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(all, write); }));
}

// POST /api/organisations {name}  ->  201 | 400 | 401 | 409 | 503
Reply found(bool is_replay, Context& context, const Request& request,
            const OrganisationRequest& asked) {
  const auto name = co_await organisation_name_form.read(asked.body);
  const auto claimed = co_await attempt_of(context, request);
  const UserId seller{OrganisationId{claimed.id}.hex()};
  Invocation call = context.call_by(asked.user);
  call.caller.is_operator = !request.verified_as.empty();
  auto asking =
      is_replay ? read_organisation(call, seller) : found_organisation(call, seller, name);
  const auto founded = co_await std::move(asking);
  Response response = summary_response(201, *founded.state, asked.user);
  response.header("Location", "/api/organisations/" + seller.text);
  co_return response;
}

using Accounts = std::map<UserId, Account::State>;

void write_people(JsonWriter& json, const Context& context, const Organisation::State& organisation,
                  const Accounts& accounts, bool is_owner) {
  json.key("members").array(organisation.members, [&](JsonWriter& out, const auto& member) {
    const Account::State& account = accounts.at(member.user);
    begin_member(out, member).field("email", account.email);
    if (account.second_factor) out.field("secondFactor", true);
    out.end_object();
  });
  json.key("invitations").array(organisation.invitations, [&](JsonWriter& out, const auto& each) {
    begin_invitation(out, each);
    if (is_owner) out.field("path", invitation_path(context, organisation.seller, each.id));
    out.end_object();
  });
  json.key("keys").array(organisation.keys, [](JsonWriter& out, const auto& key) {
    begin_api_key(out, key).end_object();
  });
}

// GET /api/organisations/:id  ->  200 | 401 | 403 | 503
Reply read(Context& context, const Request&, const OrganisationRequest& asked) {
  const Invocation call = context.call_by(asked.user);
  const auto caller = co_await authorise(call, Action::view_members, asked.seller);
  const auto record = co_await attempt(read_organisation(call, asked.seller));
  if (!record && !is(record.error(), Rejection::not_found)) co_return problem(record.error());
  const Organisation::State organisation = record ? *record->state : unnamed(asked.user);
  const Organisation::Member* own = organisation.member(asked.user);
  if (!own) co_return not_authorized();
  Accounts accounts;
  for (const Organisation::Member& member : organisation.members) {
    const auto account = co_await attempt(account_by_id(context, member.user));
    if (!account && !is(account.error(), Rejection::not_found)) co_return problem(account.error());
    accounts[member.user] = account ? account->state : Account::State{};
  }
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           begin_organisation(json, organisation).field("role", name_of(own->role));
                           write_people(json, context, organisation, accounts,
                                        may(caller, Action::manage_members, asked.seller));
                           json.end_object();
                         }));
}

// PUT /api/organisations/:id {name}  ->  200 | 400 | 401 | 403 | 404 | 503
Reply rename(Context& context, const Request& request, const OrganisationRequest& asked) {
  const auto name = co_await organisation_name_form.read(asked.body);
  co_await caller_at(context.call_by(asked.user), asked.seller);  // for its second factor
  co_await name_organisation(context.call_by(asked.user), asked.seller, name);
  co_return co_await read(context, request, asked);
}

const Form<bool> required_form{
    code::invalid_parameter,
    {{"required", phrase("{0}", "Required"), as::Flag{as::required}, itself}}};

// PUT /api/organisations/:id/second-factor {required}  ->  204 | 400 | 401 | 403 | 404 | 503
Reply require_factor(Context& context, const Request&, const OrganisationRequest& asked) {
  const bool is_required = co_await required_form.read(asked.body);
  co_await authorise(context.call_by(asked.user), Action::manage_members, asked.seller);
  if (is_required) {
    const auto own = co_await account_by_id(context, asked.user);
    if (!own.state.second_factor)
      co_return error_response(403, code::second_factor_missing,
                               phrase("Set up your own second factor first"));
  }
  const Organisation::Command command = Organisation::RequireSecondFactor{asked.user, is_required};
  co_await changed_organisation(context, asked, command);
  co_return no_content();
}

}  // namespace
}  // namespace organisation_routes

void add_organisation_routes(Routes& routes) {
  using namespace organisation_routes;
  const Route read_route{organisation_routes::read, organisation_request};
  routes.on("GET", "/api/organisations", {list, organisation_request})
      .on("POST", "/api/organisations", takes(organisation_name_form),
          {std::bind_front(found, false), organisation_request},
          replayed_by({std::bind_front(found, true), organisation_request}))
      .on("GET", "/api/organisations/:id", read_route)
      .on("PUT", "/api/organisations/:id", takes(organisation_name_form),
          {organisation_routes::rename, organisation_request}, replayed_by(read_route))
      .on("PUT", "/api/organisations/:id/second-factor", takes(required_form),
          {require_factor, organisation_request});
  add_oversight_routes(routes);
  add_member_routes(routes);
  add_approval_routes(routes);
}

}  // namespace usher::http
