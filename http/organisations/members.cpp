// An organisation's invitations, members and API keys.
#include <algorithm>
#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/organisations/oversight.hpp"
#include "http/accounts/access.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/core/standing.hpp"
#include "http/front/json.hpp"
#include "http/front/text.hpp"
#include "http/organisations/access.hpp"

namespace usher::http {
namespace member_routes {
namespace {

using Asked = OrganisationRequest;

// POST /api/organisations/:id/invitations {email, role}  ->  201 | 400 | 401 | 403 | 409 | 503
Reply invite(bool is_replay, Context& context, const Request& request, const Asked& asked) {
  const auto email = co_await address_form.read(asked.body);
  const auto role = co_await role_form.read(asked.body);
  const auto claimed = co_await attempt_of(context, request);
  const InvitationId id{claimed.id};
  if (!claimed.is_repeat) {
    co_await authorise(context.call_by(asked.user), Action::manage_members, asked.seller);
    co_await charge_unapproved(context, request, asked.seller, Allowance::unapproved_invitations);
  }
  const Organisation::Command command = Organisation::Invite{asked.user, id, role, email};
  auto asking = is_replay ? owned_organisation(context, asked)
                          : changed_organisation(context, asked, command);
  const auto organisation = co_await std::move(asking);
  const Organisation::Invitation* invitation = organisation.state->invitation(id);
  if (!invitation)
    co_return error_response(404, phrase("The invitation of this request has ended"));
  co_return private_json(201, json_of([&](JsonWriter& json) {
                           begin_invitation(json, *invitation)
                               .field("path", invitation_path(context, asked.seller, id));
                           json.end_object();
                         }));
}

// POST /api/organisations/:id/keys {label, role}  ->  201 | 400 | 401 | 403 | 409 | 503
Reply add_key(bool is_replay, Context& context, const Request& request, const Asked& asked) {
  const auto label = co_await key_label_form.read(asked.body);
  const auto role = co_await role_form.read(asked.body);
  const auto claimed = co_await attempt_of(context, request);
  const ApiKeyId id{claimed.id};
  const std::string token = api_key_token(context.options.auth.key, asked.seller, claimed.secret);
  const Organisation::Command command = Organisation::AddKey{
      {id, role, asked.user, label, api_key_digest(token), context.market.now()}};
  auto asking = is_replay ? owned_organisation(context, asked)
                          : changed_organisation(context, asked, command);
  const auto organisation = co_await std::move(asking);
  const auto& keys = organisation.state->keys;
  const auto key = std::ranges::find(keys, id, &Organisation::ApiKey::id);
  if (key == keys.end())
    co_return error_response(404, phrase("The key of this request has been revoked"));
  co_return private_json(201, json_of([&](JsonWriter& json) {
                           begin_api_key(json, *key).field("token", token).end_object();
                         }));
}

// Each makes the command for the path's last part. An id of another form matches nothing.
using CommandFor = Validated<Organisation::Command> (*)(const Asked&, const std::string& part);

Validated<Organisation::Command> disinvite(const Asked& asked, const std::string& part) {
  return Organisation::Disinvite{asked.user, InvitationId::parse(part).value_or(InvitationId{})};
}
Validated<Organisation::Command> revoke_key(const Asked& asked, const std::string& part) {
  return Organisation::RevokeKey{asked.user, ApiKeyId::parse(part).value_or(ApiKeyId{})};
}
Validated<Organisation::Command> remove_member(const Asked& asked, const std::string& part) {
  return Organisation::Remove{asked.user, {part}};
}
Validated<Organisation::Command> set_role(const Asked& asked, const std::string& part) {
  const auto role = role_form.read(asked.body);
  if (!role) return std::unexpected{role.error()};
  return Organisation::SetRole{asked.user, {part}, *role};
}

// ->  204 | 400 | 401 | 403 | 404 | 409 | 503
Reply change(CommandFor command_for, Context& context, const Request& request,
             const OrganisationRequest& asked) {
  const auto command = co_await command_for(asked, std::string{request.path_params.back().second});
  co_await changed_organisation(context, asked, command);
  co_return no_content();
}

Response invalid_invitation() {
  return problem(rejected_as(Rejection::invalid_invitation).error());
}

std::expected<InvitationLink, Response> link_in(const Context& context, const Request& request) {
  const auto body = json_body(context, request);
  if (!body) return std::unexpected{problem(body.error())};
  auto link = read_invitation_token(context.options.auth.key, token_in(*body));
  if (!link) return std::unexpected{invalid_invitation()};
  return *std::move(link);
}

// POST /api/invitations/look-up {token}  ->  200 | 400 | 503
Reply look_up(Context& context, const Request&, const InvitationLink& link) {
  const auto organisation = co_await attempt(read_organisation(context.call_by({}), link.seller));
  if (!organisation && !is(organisation.error(), Rejection::not_found))
    co_return problem(organisation.error());
  const InvitationId id = InvitationId::parse(link.invitation).value();
  const auto* invitation = organisation ? organisation->state->invitation(id) : nullptr;
  if (!invitation || context.market.now() >= invitation->until) co_return invalid_invitation();
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object().field("name", organisation->state->name);
                           json.field("role", name_of(invitation->role)).end_object();
                         }));
}

// POST /api/invitations/accept {token}  ->  200 | 400 | 401 | 403 | 503
Reply accept_invitation(Context& context, const Request&, const InvitationLink& link,
                        const AccountRow& account) {
  const UserId& user = account.state.user;
  const TimeMs began = context.market.now();
  Organisation::Join join{user, InvitationId::parse(link.invitation).value()};
  if (context.options.sends_mail() && !account.state.confirmed) co_return address_is_unproved();
  join.address = account.state.email;
  const Organisation::Command command = std::move(join);
  const auto joined =
      co_await attempt(change_organisation(context.call_by(user), link.seller, command));
  if (!joined && is(joined.error(), Rejection::not_found)) co_return invalid_invitation();
  const Organisation::Member* member = joined ? joined->state->member(user) : nullptr;
  if (member && member->since >= began) {
    const MemberAction action{link.seller, "join", user, {}, member->role};
    co_await attempt(log_action(context.call_by(user), action, user.text));
  }
  co_return joined ? summary_response(200, *joined->state, user) : problem(joined.error());
}

}  // namespace
}  // namespace member_routes

void add_member_routes(Routes& routes) {
  using namespace member_routes;
  const auto creating = [&routes](std::string_view path, FieldShape body, auto route) {
    routes.on("POST", path, std::move(body), {std::bind_front(route, false), organisation_request},
              replayed_by({std::bind_front(route, true), organisation_request}));
  };
  creating("/api/organisations/:id/invitations", takes(address_form, role_form), invite);
  creating("/api/organisations/:id/keys", takes(key_label_form, role_form), member_routes::add_key);
  const auto changing = [](CommandFor each) {
    return Route{std::bind_front(member_routes::change, each), organisation_request};
  };
  routes.on("DELETE", "/api/organisations/:id/invitations/:invitationId", changing(disinvite))
      .on("DELETE", "/api/organisations/:id/keys/:keyId", changing(member_routes::revoke_key))
      .on("PUT", "/api/organisations/:id/members/:userId", takes(role_form), changing(set_role))
      .on("DELETE", "/api/organisations/:id/members/:userId", changing(remove_member))
      .on("POST", "/api/invitations/look-up", takes(token_form), {member_routes::look_up, link_in},
          harmless_repeats)
      .on("POST", "/api/invitations/accept", takes(token_form),
          {accept_invitation, link_in, own_account}, harmless_repeats);
}

}  // namespace usher::http
