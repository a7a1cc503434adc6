// What the routes of organisations share. They need a session, and refuse API keys.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "actors/market/domain/organisations/organisation.hpp"
#include "actors/market/domain/permission.hpp"
#include "actors/market/organisations/founding.hpp"
#include "base/json_writer.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/context.hpp"
#include "http/core/route.hpp"
#include "http/core/validation.hpp"

namespace usher::http {

struct OrganisationRequest {
  UserId user;
  UserId seller;  // from the path; empty if that has none
  Body body;
};
RouteTask<OrganisationRequest> organisation_request(Context& context, const Request& request);

// With its record as it is now, for the replay of a write. 401 unless the user is an owner.
RouteTask<Seen<Organisation>> owned_organisation(Context& context, OrganisationRequest asked);
RouteTask<Seen<Organisation>> changed_organisation(Context& context, OrganisationRequest asked,
                                                   Organisation::Command command);

// The organisation as one of its members sees it in a list.
[[nodiscard]] Response summary_response(int status, const Organisation::State& organisation,
                                        const UserId& member);
// The page's path that accepts the invitation. Browsers do not send its fragment.
[[nodiscard]] std::string invitation_path(const Context& context, const UserId& seller,
                                          const InvitationId& id);

extern const Form<std::string> organisation_name_form;  // {name}
extern const Form<std::string> key_label_form;          // {label}
extern const Form<MemberRole> role_form;                // {role}

// Organisations as JSON. Each function leaves its object open, so that a route can add fields.
JsonWriter& begin_organisation(JsonWriter& json, const Organisation::State& organisation);
JsonWriter& begin_member(JsonWriter& json, const Organisation::Member& member);
JsonWriter& begin_invitation(JsonWriter& json, const Organisation::Invitation& invitation);
JsonWriter& begin_api_key(JsonWriter& json, const Organisation::ApiKey& key);

// What surrounds the writes of an organisation's members: a recent sign-in for those that grant
// access or concern payouts, a mail to the owners, and the organisation's log.
// The same route, if it is none of those writes.
[[nodiscard]] Route with_oversight(std::string_view method, std::string_view pattern, Route route);

void add_member_routes(Routes& routes);
void add_approval_routes(Routes& routes);
void add_oversight_routes(Routes& routes);

}  // namespace usher::http
