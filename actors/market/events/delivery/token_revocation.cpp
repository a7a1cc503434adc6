#include "actors/market/events/delivery/subscription_door.hpp"

namespace usher {

Task<> revoke_service_token(Invocation call, TokenId id, std::string name) {
  auto& door = call.market.subscriptions;
  const ServiceToken::Command revoke = ServiceToken::Revoke{};
  const auto token = co_await door.ask(id, revoke, call.ask_options());
  if (!token.state->is_for(Scope::subscriptions)) co_return {};
  const auto all = co_await attempt(door.subscriptions(token.state->grant.service));
  if (!all) co_return failed_with(Failure::unknown);
  for (const SubscriptionRow& row : *all) {
    const Subscription::Definition& webhook = row.state.definition;
    if (webhook.url.empty() || webhook.put_by.value_or(name) != name) continue;
    const Subscription::Command stop =
        Subscription::Stop{row.state.generation, "its service token was revoked"};
    const auto stopped = co_await attempt(door.ask(row.id, stop, call.ask_options()));
    if (!stopped && !is(stopped.error(), Rejection::not_found))
      co_return failed_with(Failure::unknown);
  }
  co_return {};
}

}  // namespace usher
