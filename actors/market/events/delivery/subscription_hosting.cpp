#include "actors/market/events/delivery/subscription_hosting.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "actors/market/events/subscription_rows.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/outbox.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Subscription>::rows(const SubscriptionId& id,
                                                const Subscription::State& state) {
  return rows_of(id, state);
}

void Hosted<Subscription>::perform(const Outbox& outbox, const SubscriptionId& id,
                                   const Subscription::Effect&) {
  outbox.tell_here<Delivery>(id, Delivery::Look{});
}

std::vector<ViewRow> Hosted<ServiceToken>::rows(const TokenId& id,
                                                const ServiceToken::State& state) {
  return rows_of(id, state);
}

template struct Compiled<Subscription>;
template struct Compiled<ServiceToken>;

}  // namespace usher
