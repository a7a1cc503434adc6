#include "http/organisations/access.hpp"

#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/customers/team_changes.hpp"
#include "actors/market/organisations/membership.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"

namespace usher::http {

RouteTask<OrganisationRequest> organisation_request(Context& context, const Request& request) {
  auto body = co_await json_body(context, request);
  const auto session = co_await signed_in(context, request);
  OrganisationRequest asked{session.user, {std::string{request.path_param("id")}}, body};
  co_return asked;
}

RouteTask<Seen<Organisation>> owned_organisation(Context& context, OrganisationRequest asked) {
  co_await authorise(context.call_by(asked.user), Action::manage_members, asked.seller);
  co_return co_await read_organisation(context.call_by(asked.user), asked.seller);
}

RouteTask<Seen<Organisation>> changed_organisation(Context& context, OrganisationRequest asked,
                                                   Organisation::Command command) {
  const bool adds = std::holds_alternative<Organisation::Invite>(command) ||
                    std::holds_alternative<Organisation::AddKey>(command);
  const auto* removal = std::get_if<Organisation::Remove>(&command);
  if (!removal || removal->user != asked.user)
    co_await caller_at(context.call_by(asked.user), asked.seller);  // for its second factor
  const auto changed =
      co_await attempt(change_team(context.call_by(asked.user), asked.seller, std::move(command)));
  if (changed) co_return *changed;
  if (adds && asked.seller == asked.user && is(changed.error(), Rejection::not_found))
    co_return std::unexpected{error_response(400, code::invalid_organisation,
                                             phrase("Give your organisation a name first"))};
  co_return std::unexpected{problem(changed.error())};
}

Response summary_response(int status, const Organisation::State& organisation,
                          const UserId& member) {
  const Organisation::Member* found = organisation.member(member);
  if (!found) return not_authorized();
  return private_json(
      status, json_of([&](JsonWriter& json) {
        begin_organisation(json, organisation).field("role", name_of(found->role)).end_object();
      }));
}

std::string invitation_path(const Context& context, const UserId& seller, const InvitationId& id) {
  return "/join#token=" + invitation_token(context.options.auth.key, {seller, id.hex()});
}

}  // namespace usher::http
