// A webhook sends events without any request, so it stops with the token that has set it up.
#pragma once

#include <string>

#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// `name` is the token's ID as in Subscription::Definition::put_by. A webhook that names no token
// stops with any token of its service. It can be repeated.
Task<> revoke_service_token(Invocation call, TokenId id, std::string name);

}  // namespace usher
