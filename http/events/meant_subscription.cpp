#include "http/events/meant_subscription.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/events/subject.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/events/subscription_forms.hpp"
#include "http/front/errors.hpp"

namespace usher::http {
namespace {

// One token of a service may have made it, and one that reaches less may ask for its events.
RouteTask<> refuse_beyond_reach(Context& context, Meant& meant) {
  const auto& granted = meant.caller.grant.subjects;
  if (covers(granted, "*")) co_return {};
  co_await look_once(context, meant);
  const Known& known = *meant.known;
  if (!known || reaches(granted, *known->state)) co_return {};
  co_return std::unexpected{beyond_reach()};
}

}  // namespace

RouteTask<> look_once(Context& context, Meant& meant) {
  if (meant.known) co_return {};
  auto known = co_await attempt(context.market.subscriptions.get(meant.id, context.deadline()));
  if (!known && !is(known.error(), Rejection::not_found))
    co_return std::unexpected{problem(known.error())};
  meant.known = known ? Known{*std::move(known)} : Known{};
  co_return {};
}

bool reaches(const std::vector<std::string>& granted, const Subscription::State& subscription) {
  const auto may_see = [&](const std::vector<std::string>& subjects) {
    return std::all_of(subjects.begin(), subjects.end(),
                       [&](const std::string& subject) { return covers(granted, subject); });
  };
  return may_see(subscription.definition.subjects) &&
         std::all_of(subscription.former.begin(), subscription.former.end(),
                     [&](const auto& former) { return may_see(former.subjects); });
}

Response beyond_reach() {
  return error_response(
      403, code::scope_missing,
      phrase("The service token does not grant access to all subjects of the subscription"));
}

std::expected<std::optional<std::string>, Complaint> service_in(const Request& request,
                                                                const Caller& caller) {
  const std::optional<std::string> named{request.query_param("service")};
  if (caller.is_operator) return named;
  if (!named) return caller.grant.service;
  return std::unexpected{complaint_of(code::unknown_parameter,
                                      phrase("There is no parameter {0}", "service"), "service")};
}

RouteTask<Meant> subscription_in_path(Context& context, const Request& request) {
  auto caller = co_await caller_of(context, request, Scope::subscriptions);
  const auto service = co_await service_in(request, caller);
  Meant meant{{service.value_or(""), std::string{request.path_param("id")}}, std::move(caller)};
  const bool is_possible =
      is_name(meant.id.name) && (meant.id.service.empty() || is_name(meant.id.service));
  if (!is_possible && request.method == "PUT")
    co_return std::unexpected{field_error(
        code::invalid_subscription,
        phrase("The names of a subscription and a service must be 1 to 64 of a-z, 0-9 and -"),
        "name")};
  if (!is_possible) co_return std::unexpected{not_found()};
  if (request.method == "DELETE") co_return meant;  // which shows nothing
  co_await refuse_beyond_reach(context, meant);
  co_return meant;
}

RouteTask<Told> told_by(Context& context, const Request& request) {
  auto meant = co_await subscription_in_path(context, request);
  auto body = co_await object_body(context, request);
  co_return Told{std::move(meant), body};
}

}  // namespace usher::http
