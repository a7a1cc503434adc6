#include "actors/market/core/once.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

Task<Claim> claim(Market& market, MadeOnce once, RequestKey::AnyId proposed) {
  if (!once.key) co_return Claim{proposed, false, false};
  const auto claimed = co_await market.request_keys.ask(
      once.key->id, RequestKey::Claim{once.key->fingerprint, proposed},
      {once.deadline, std::nullopt});
  const auto& kept = claimed.state->id;
  co_return Claim{kept, true, kept != proposed};
}

template struct Compiled<RequestKey>;

}  // namespace usher
