// CORS: a browser lets a page of another origin read an answer, and send JSON or its visitor's
// cookie, only if the answer names that origin. They are those of OriginRules::further.
#pragma once

#include <string>
#include <string_view>

#include "http/core/origin.hpp"

namespace usher::http {

[[nodiscard]] bool is_further(const OriginRules& rules, std::string_view origin);

void name_origin(const OriginRules& rules, const Request& request, Response& response);

// To OPTIONS, by which a browser asks first. `methods`: those of the path.
[[nodiscard]] Response preflight_answer(const OriginRules& rules, const Request& request,
                                        const std::string& methods);

}  // namespace usher::http
