// Changes of an organisation that can take a right away. A staff link works without a look at the
// organisation, so it is revoked when its maker loses the right to make one.
#pragma once

#include "actors/market/domain/organisations/organisation.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// As change_organisation(). It can be repeated after a failure.
Task<Seen<Organisation>> change_team(Invocation call, UserId seller, Organisation::Command command);
// In every organisation of which the user is a member.
Task<> revoke_staff_links_made_by(Invocation call, UserId user);

}  // namespace usher
