// Founding, naming and listing a user's organisations.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "actors/market/market.hpp"
#include "actors/market/organisations/organisation_records.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// A user who owns this many cannot found another. Concurrent requests are not counted.
inline constexpr std::size_t owned_organisations_max = 20;

// Every one with a record of which the user is a member, newest first.
Task<std::vector<OrganisationRow>> organisations_of(Invocation call, UserId user);
// The caller becomes its owner. It can be repeated. In a venue's shop the caller must also be an
// operator, and it is approved at once.
Task<Seen<Organisation>> found_organisation(Invocation call, UserId seller, std::string name);
// The first name of the caller's own organisation creates its record.
Task<Seen<Organisation>> name_organisation(Invocation call, UserId seller, std::string name);

}  // namespace usher
