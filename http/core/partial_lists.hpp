// A client that sends `Prefer: partial` (RFC 7240) gets what the live shards have of a list,
// instead of 503. Such an answer has `Preference-Applied: partial`.
#pragma once

#include "http/core/context.hpp"

namespace usher::http {

[[nodiscard]] bool prefers_partial(const Request& request);

// An input (route.hpp) that gives PageRequest::may_be_partial, for a list that does not use Paged.
struct PartialAllowed {
  static constexpr bool may_be_partial = true;
  std::expected<bool, Response> operator()(const Context&, const Request& request) const {
    return prefers_partial(request);
  }
};

// A route does this by itself if one of its inputs allows a partial list.
Reply marked_if_partial(Context& context, const Request& request, Reply list);
[[nodiscard]] bool is_partial(const Response& response);

}  // namespace usher::http
