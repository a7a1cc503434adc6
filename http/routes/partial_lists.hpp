// A client that sends `Prefer: partial` (RFC 7240) gets what the live shards have of a list,
// instead of 503. Such an answer has `Preference-Applied: partial`.
#pragma once

#include "http/routes/context.hpp"

namespace usher::http {

// For PageRequest::may_be_partial, in a route that is wrapped by the function below.
[[nodiscard]] bool prefers_partial(const Request& request);
[[nodiscard]] Route marking_partial_answers(Route list);
[[nodiscard]] bool is_partial(const Response& response);

}  // namespace usher::http
