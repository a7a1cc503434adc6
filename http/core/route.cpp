#include "http/core/route.hpp"

#include "http/accounts/operators.hpp"
#include "http/core/context.hpp"
#include "http/core/inputs.hpp"
#include "http/core/known_input.hpp"
#include "http/core/partial_lists.hpp"
#include "http/front/errors.hpp"

namespace usher::http {
namespace {

Reply reply_with(Response response) { return known_now<Response>(std::move(response)); }

}  // namespace

std::expected<void, Response> route_detail::refuse_unknown(const KnownInput* known,
                                                           const Context& context,
                                                           const Request& request) {
  if (!known || (request.query.empty() && request.body.empty())) return {};
  // The course's contract ignores other fields and parameters.
  const bool is_course = context.options.pages.any_parameters;
  if (is_course && !known->body().is_strict) return {};
  const bool takes_reason = request.pattern.starts_with("/api/admin/") ||
                            request.headers.find(role_header).has_value() ||
                            has_operator_token(context.options.auth, request);
  const bool is_body_strict =
      known->body().is_strict && (request.method == "POST" || request.method == "PUT");
  const bool checks_body = known->checks_body() && (is_body_strict || !is_course);
  const ParsedBody body = checks_body ? form_body(context, request) : Body{};
  // Otherwise the route has its own answer to a body that it cannot read, or ignores it.
  if (!body && is_body_strict) return std::unexpected{problem(body.error())};
  auto complaints = known->complaints_about(request, body.value_or(Body{}), takes_reason);
  if (complaints.empty()) return {};
  return std::unexpected{problem(std::move(complaints))};
}

Reply Route::operator()(Context& context, const Request& request) const {
  if (guard_.refusal)
    if (auto refusal = guard_.refusal(context, request)) return reply_with(*std::move(refusal));
  if (run_) {
    auto known = route_detail::refuse_unknown(known_, context, request);
    return known ? run_(context, request) : reply_with(std::move(known.error()));
  }
  if (may_be_partial_ && context.services.partial_reads)
    return marked_if_partial(context, request, run_with_inputs_(context, request, known_));
  return run_with_inputs_(context, request, known_);
}

}  // namespace usher::http
