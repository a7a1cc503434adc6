// Which subscription a request is about, and whether whoever asks may have to do with it.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "http/routes/events/services.hpp"
#include "http/views/problem.hpp"
#include "service/ask.hpp"

namespace usher::http {

// How the subscription stands; nullopt: there is none.
using Known = std::optional<Seen<Subscription>>;

// Whose subscription is meant, and who asks.
struct Meant {
  SubscriptionId id;
  Caller caller;
  std::optional<Known> known = std::nullopt;  // once somebody has looked
};

// Looks, unless that was done. An answer: why that can't be.
[[nodiscard]] asio::awaitable<std::optional<Response>> look_once(Context& context, Meant& meant);

// Whether who may see `granted` may have all that a subscription still hands out.
[[nodiscard]] bool reaches(const std::vector<std::string>& granted,
                           const Subscription::State& subscription);
[[nodiscard]] Response beyond_reach();

// A service has its own names; the operator reaches those of others by ?service=. `parameter`: one
// more that the request may have.
[[nodiscard]] asio::awaitable<tl::expected<Meant, Response>> meant_by(
    Context& context, const Request& request, std::string_view parameter = {});

// The same, and the object that the request brings, of these fields.
struct Told : Meant {
  nlohmann::json body;
};
[[nodiscard]] asio::awaitable<tl::expected<Told, Response>> told_by(
    Context& context, const Request& request, std::vector<std::string_view> fields);

// 204, or why not.
template <class A>
asio::awaitable<Response> tell(Context& context, const SubscriptionId& id,
                               typename A::Command command) {
  auto asking = ask<A>(context.market.subscriptions, id, std::move(command), context.ask_options());
  const auto told = co_await std::move(asking);
  if (!told) co_return problem(told.error());
  co_return no_content();
}

}  // namespace usher::http
