// Which subscription a request is about, and whether whoever asks may have to do with it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "http/events/services.hpp"

namespace usher::http {

// How the subscription stands; nullopt: there is none.
using Known = std::optional<Seen<Subscription>>;

// Whose subscription is meant, and who asks.
struct Meant {
  SubscriptionId id;
  Caller caller;
  std::optional<Known> known = std::nullopt;  // once somebody has looked
};

// Looks, unless that was done.
RouteTask<> look_once(Context& context, Meant& meant);

// Whether who may see `granted` may have all that a subscription still hands out.
[[nodiscard]] bool reaches(const std::vector<std::string>& granted,
                           const Subscription::State& subscription);
[[nodiscard]] Response beyond_reach();

// A service has its own names; the operator reaches those of others by ?service=.
[[nodiscard]] std::expected<std::optional<std::string>, Complaint> service_in(
    const Request& request, const Caller& caller);
RouteTask<Meant> subscription_in_path(Context& context, const Request& request);

// The same, and the object that the request brings.
struct Told : Meant {
  Body body;
};
RouteTask<Told> told_by(Context& context, const Request& request);

// 204, or why not.
template <class A>
Reply tell(Context& context, const SubscriptionId& id, typename A::Command command) {
  co_await context.market.subscriptions.ask(id, std::move(command), context.ask_options());
  co_return no_content();
}

}  // namespace usher::http
