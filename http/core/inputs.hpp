// The guards and inputs (route.hpp) that routes of all features declare.
#pragma once

#include <string_view>

#include "http/core/context.hpp"
#include "http/core/form.hpp"
#include "http/front/errors.hpp"

namespace usher::http {

extern const Guard operator_only;      // 401
extern const Guard token_only;         // 401, also for an operator's account
extern const Guard sign_in_limit;      // 429, for each client
extern const Guard sign_up_limit;      // likewise
extern const Guard link_limit;         // likewise
extern const Guard can_issue_tickets;  // 503, before any money is taken

// The body is parsed once, however often these are called. They differ only in the course's
// profile, and only for a body that is not declared as JSON.
using ParsedBody = std::expected<Body, BodyError>;
// Such a body counts as {}, as the course's clients expect.
[[nodiscard]] ParsedBody json_body(const Context& context, const Request& request);
// It is read as JSON.
[[nodiscard]] ParsedBody form_body(const Context& context, const Request& request);
// It is refused.
[[nodiscard]] ParsedBody strict_body(const Context& context, const Request& request);

// Like form_body(), but an array is refused.
[[nodiscard]] ParsedBody object_body(const Context& context, const Request& request);

// The path's :id. A malformed one gets 404.
template <class AnId>
[[nodiscard]] std::expected<AnId, Response> path_id(const Context&, const Request& request) {
  if (const auto id = AnId::parse(request.path_param("id"))) return *id;
  return std::unexpected{not_found()};
}

// If-Match and If-None-Match, for a route with Conditions::judged.
[[nodiscard]] inline auto write_conditions(const Context& context, const Request& request) {
  return conditions_of(request, context.history());
}

// Makes an input of a function that checks whether the caller may do something.
template <class T>
[[nodiscard]] auto allowed_to(Action action,
                              RouteTask<T> (*read)(Context&, const Request&, Action)) {
  return [action, read](Context& context, const Request& request) {
    return read(context, request, action);
  };
}

// For whom a request sells, if its path does not say.
inline constexpr std::string_view organisation_header = "Usher-Organisation";

// The organisation of the header or of the API key, or else the signed-in user.
[[nodiscard]] UserId named_seller(const Request& request, const Principal& caller);
// The same, and 401, 403 or 503 unless the caller may do this for that seller.
RouteTask<UserId> seller_for(Context& context, const Request& request, Action action);

}  // namespace usher::http
