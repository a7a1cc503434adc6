#include "http/core/inputs.hpp"

#include "actors/market/admission/admission_service.hpp"
#include "http/core/problem.hpp"
#include "http/events/subscription_forms.hpp"

namespace usher::http {
namespace guards {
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

}  // namespace
}  // namespace guards

const Guard operator_only{guards::unless_operator};
const Guard token_only{guards::unless_token};
const Guard can_issue_tickets{guards::unless_signing};
const Guard sign_in_limit{guards::past_limit<Allowance::sign_ins>};
const Guard sign_up_limit{guards::past_limit<Allowance::sign_ups>};
const Guard link_limit{guards::past_limit<Allowance::links>};

ParsedBody json_body(const Context& context, const Request& request) {
  return read_json(request, context.options.body);
}

ParsedBody form_body(const Context& context, const Request& request) {
  BodyRules rules = context.options.body;
  rules.reads_any_type = true;
  return read_json(request, rules);
}

ParsedBody strict_body(const Context&, const Request& request) { return read_json(request, {}); }

ParsedBody object_body(const Context& context, const Request& request) {
  return form_body(context, request).and_then(as_object);
}

}  // namespace usher::http
