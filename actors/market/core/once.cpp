#include "actors/market/core/once.hpp"

#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

Task<Claim> claim(Market& market, MadeOnce once, RequestKey::AnyId proposed) {
  if (!once.key) co_return Claim{proposed, false, false};
  const KeptDeadline deadline{once.deadline, market.now()};
  const auto ask = [&](const RequestKey::Fingerprint& fingerprint) {
    return market.request_keys.ask(once.key->id, RequestKey::Claim{fingerprint, proposed},
                                   {deadline.seen_at(market.now()), std::nullopt});
  };
  auto claimed = co_await attempt(ask(once.key->fingerprint));
  const auto& older = once.key->older_fingerprint;
  if (!claimed && older && is(claimed.error(), Rejection::key_reused))
    claimed = co_await attempt(ask(*older));
  if (!claimed) co_return std::unexpected{std::move(claimed.error())};
  const auto& kept = claimed->state->id;
  co_return Claim{kept, true, kept != proposed};
}

template struct Compiled<RequestKey>;

}  // namespace usher
