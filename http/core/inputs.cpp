#include "http/core/inputs.hpp"

#include "actors/market/admission/admission_service.hpp"
#include "http/core/problem.hpp"

namespace usher::http {
namespace route_inputs {
namespace {

std::optional<Response> unless_operator(Context& context, const Request& request) {
  if (is_operator(context.options.auth, request)) return std::nullopt;
  return not_authorized();
}

std::optional<Response> unless_token(Context& context, const Request& request) {
  if (has_operator_token(context.options.auth, request)) return std::nullopt;
  return not_authorized();
}

std::optional<Response> unless_signing(Context& context, const Request&) {
  if (context.market.admission.keys().can_sign(context.market.now())) return std::nullopt;
  return problem(failed_with(Failure::unavailable).error());
}

template <Allowance Used>
std::optional<Response> past_limit(Context& context, const Request& request) {
  const auto wait_s = context.allowances[Used].refuse(request.client, context.market.now());
  if (!wait_s) return std::nullopt;
  return too_many_requests(*wait_s);
}

ParsedBody read_body(const Context& context, const Request& request, const BodyRules& rules) {
  const FieldShape& shape = *request.shape;
  const auto is_json = has_json(request, rules);
  if (!is_json) return std::unexpected{is_json.error()};
  if (!*is_json) return Body{shape, context.options.validation};
  if (!request.json) {
    auto document = parse_json(request.body, shape, rules);
    if (!document) return std::unexpected{std::move(document.error())};
    request.json = std::make_shared<const JsonDocument>(*std::move(document));
  }
  return Body{*request.json, shape, context.options.validation};
}

}  // namespace
}  // namespace route_inputs

const Guard operator_only{route_inputs::unless_operator};
const Guard token_only{route_inputs::unless_token};
const Guard can_issue_tickets{route_inputs::unless_signing};
const Guard sign_in_limit{route_inputs::past_limit<Allowance::sign_ins>};
const Guard sign_up_limit{route_inputs::past_limit<Allowance::sign_ups>};
const Guard link_limit{route_inputs::past_limit<Allowance::links>};

ParsedBody json_body(const Context& context, const Request& request) {
  return route_inputs::read_body(context, request, context.options.body);
}

ParsedBody form_body(const Context& context, const Request& request) {
  BodyRules rules = context.options.body;
  rules.reads_any_type = true;
  return route_inputs::read_body(context, request, rules);
}

ParsedBody strict_body(const Context& context, const Request& request) {
  return route_inputs::read_body(context, request, {});
}

ParsedBody object_body(const Context& context, const Request& request) {
  ParsedBody body = form_body(context, request);
  if (!body || body->is_object()) return body;
  // As {} it could mean something else than was asked for, such as a replay from the start.
  return std::unexpected{BodyError{
      400, complaint_of(code::malformed_json,
                        phrase("The body must be a JSON object whose numbers fit in 64 bits"))}};
}

}  // namespace usher::http
