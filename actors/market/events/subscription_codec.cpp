// The stored form of subscriptions and service tokens.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"

namespace usher {

USHER_CODEC(Subscription)

USHER_CODEC(ServiceToken)

}  // namespace usher
