// What the routes of organisations share. They need a session, and refuse API keys.
#pragma once

#include <string>

#include "actors/market/organisations/founding.hpp"
#include "http/core/context.hpp"
#include "http/organisations/organisation_request.hpp"

namespace usher::http {

struct OrganisationRequest {
  UserId user;
  UserId seller;  // from the path; empty if that has none
  JsonValue body;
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

void add_member_routes(Routes& routes);
void add_approval_routes(Routes& routes);
void add_oversight_routes(Routes& routes);

}  // namespace usher::http
