// Looks up the code that a buyer has typed, within the limits on guessing.
#pragma once

#include <string>

#include "actors/market/codes/code_uses.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// Otherwise 400, 404, 429 or 503. Past a limit, a right code gets 429 too.
RouteTask<FoundCode> typed_code(Context& context, const Request& request,
                                std::optional<UserId> user, ShowId show, std::string text);

}  // namespace usher::http
