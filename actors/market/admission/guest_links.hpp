// The token in a guest's link. It is worth as much as the order's codes, so the key that signs
// those signs it too. It then outlasts a new JWT_KEY, which a restore calls for.
#pragma once

#include <string>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// The epoch is OnlineGuest::link_at.
Task<std::string> guest_token(Invocation call, SignedId link);
// Rejected as not_owner unless the shop has signed it. The order knows whether it still counts.
Task<SignedId> read_guest_token(Invocation call, std::string token);

}  // namespace usher
