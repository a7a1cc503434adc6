#include "actors/market/core/once.hpp"

#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

void claim(Market& market, const MadeOnce& once, RequestKey::AnyId proposed, Callback<Claim> done) {
  if (!once.key) return done(Claim{proposed, false, false});
  const auto ask = [&market, id = once.key->id,
                    deadline = KeptDeadline{once.deadline, market.now()},
                    proposed](const RequestKey::Fingerprint& fingerprint,
                              Callback<Seen<RequestKey>> on_answer) {
    market.request_keys.ask(id, RequestKey::Claim{fingerprint, proposed},
                            {deadline.seen_at(market.now()), std::nullopt}, std::move(on_answer));
  };
  auto finish = [proposed, done](Answered<Seen<RequestKey>> claimed) {
    if (!claimed) return done(tl::unexpected(std::move(claimed.error())));
    const auto& kept = claimed->state->id;
    done(Claim{kept, true, kept != proposed});
  };
  const auto older = once.key->older_fingerprint;
  ask(once.key->fingerprint,
      [ask, older, finish = std::move(finish)](Answered<Seen<RequestKey>> claimed) mutable {
        const bool may_be_older = !claimed && older && is(claimed.error(), Rejection::key_reused);
        if (may_be_older) return ask(*older, std::move(finish));
        finish(std::move(claimed));
      });
}

Task<Claim> claim(Market& market, MadeOnce once, RequestKey::AnyId proposed) {
  return Task<Claim>{[&market, once, proposed](Callback<Claim> done) {
    claim(market, once, proposed, std::move(done));
  }};
}

template struct Compiled<RequestKey>;

}  // namespace usher
