// What surrounds the writes of an organisation's members: a recent sign-in for those that grant
// access or concern payouts, a mail to the owners, and the organisation's log.
#pragma once

#include <string_view>

#include "http/core/route.hpp"

namespace usher::http {

// The same route, if it is none of those writes.
[[nodiscard]] Route with_oversight(std::string_view method, std::string_view pattern, Route route);

}  // namespace usher::http
