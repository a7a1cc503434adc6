// For whom a request sells, if its path does not say.
#pragma once

#include <string_view>

#include "http/core/context.hpp"

namespace usher::http {

inline constexpr std::string_view organisation_header = "Usher-Organisation";

// The organisation of the header or of the API key, or else the signed-in user.
[[nodiscard]] UserId named_seller(const Request& request, const Principal& caller);
// The same, and 401, 403 or 503 unless the caller may do this for that seller.
RouteTask<UserId> seller_for(Context& context, const Request& request, Action action);

}  // namespace usher::http
