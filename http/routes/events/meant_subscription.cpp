#include "http/routes/events/meant_subscription.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/events/subject.hpp"
#include "http/front/errors.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/subscription_codes.hpp"
#include "http/requests/subscriptions.hpp"
#include "http/routes/listing.hpp"

namespace usher::http {
namespace {

// One token of a service may have made it, and one that reaches less may ask for its events.
asio::awaitable<std::optional<Response>> refuse_beyond_reach(Context& context, Meant& meant) {
  const auto& granted = meant.caller.grant.subjects;
  if (covers(granted, "*")) co_return std::nullopt;
  auto looking = look_once(context, meant);
  auto refusal = co_await std::move(looking);
  if (refusal) co_return refusal;
  const Known& known = *meant.known;
  if (!known || reaches(granted, *known->state)) co_return std::nullopt;
  co_return beyond_reach();
}

}  // namespace

asio::awaitable<std::optional<Response>> look_once(Context& context, Meant& meant) {
  if (meant.known) co_return std::nullopt;
  auto looking = get<Subscription>(context.market.subscriptions, meant.id, context.deadline());
  auto known = co_await std::move(looking);
  if (!known && !is(known.error(), Rejection::not_found)) co_return problem(known.error());
  meant.known = known ? Known{*std::move(known)} : Known{};
  co_return std::nullopt;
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
      "The service token does not grant access to all subjects of the subscription");
}

asio::awaitable<tl::expected<Meant, Response>> meant_by(Context& context, const Request& request,
                                                        std::string_view parameter) {
  auto asking = caller_of(context, request, Scope::subscriptions);
  auto caller = co_await std::move(asking);
  if (!caller) co_return tl::unexpected{std::move(caller.error())};
  auto unknown = caller->is_operator ? unknown_parameters(request, {"service", parameter})
                                     : unknown_parameters(request, {parameter});
  if (!unknown.empty()) co_return tl::unexpected{problem(std::move(unknown))};
  Meant meant{{caller->grant.service, std::string{request.path_param("id")}}, *std::move(caller)};
  if (meant.caller.is_operator) meant.id.service = request.query_param("service").value_or("");
  const bool is_possible =
      is_name(meant.id.name) && (meant.id.service.empty() || is_name(meant.id.service));
  if (!is_possible && request.method == "PUT")
    co_return tl::unexpected{problem(Complaints{
        {code::invalid_subscription,
         "The names of a subscription and a service must be 1 to 64 of a-z, 0-9 and -", "name"}})};
  if (!is_possible) co_return tl::unexpected{not_found()};
  if (request.method == "DELETE") co_return meant;  // which shows nothing
  auto judging = refuse_beyond_reach(context, meant);
  auto refusal = co_await std::move(judging);
  if (refusal) co_return tl::unexpected{*std::move(refusal)};
  co_return meant;
}

asio::awaitable<tl::expected<Told, Response>> told_by(Context& context, const Request& request,
                                                      std::vector<std::string_view> fields) {
  auto asking = meant_by(context, request);
  auto meant = co_await std::move(asking);
  if (!meant) co_return tl::unexpected{std::move(meant.error())};
  auto body = parse_object(request, context.options.body);
  if (!body) co_return tl::unexpected{problem(body.error())};
  if (auto fault = fault_of_fields(*body, fields))
    co_return tl::unexpected{problem(Complaints{*std::move(fault)})};
  co_return Told{*std::move(meant), *std::move(body)};
}

}  // namespace usher::http
