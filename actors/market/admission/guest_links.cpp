#include "actors/market/admission/guest_links.hpp"

#include <algorithm>

#include "actors/market/admission/admission_service.hpp"
#include "base/hex.hpp"

namespace usher {
namespace guest_links {
namespace {

Task<Seen<TicketKeys>> keys_of_shop(const Invocation& call, bool may_be_cached) {
  return call.market.admission.keys().get(may_be_cached, call.deadline());
}

std::string secret_of(const SigningKey& key) {
  return to_hex(std::string{key.seed.begin(), key.seed.end()});
}

Answered<SignedId> read_with(const TicketKeys::State& ring, std::string_view token) {
  for (const SigningKey& key : ring.keys)
    if (const auto link = read_signed_id(secret_of(key), TokenKind::guest, token);
        link && key.has_seed())
      return *link;
  if (!std::ranges::all_of(ring.keys, &SigningKey::has_seed))
    return failed_with(Failure::unavailable);
  return rejected_as(Rejection::not_owner);
}

}  // namespace
}  // namespace guest_links

Task<std::string> guest_token(Invocation call, SignedId link) {
  const auto ring = co_await guest_links::keys_of_shop(call, /*may_be_cached=*/true);
  const SigningKey& key = ring.state->signer_of(CodeId{link.id.bytes()});
  if (!key.has_seed()) co_return failed_with(Failure::unavailable);
  co_return signed_id(guest_links::secret_of(key), TokenKind::guest, link.id, link.epoch);
}

Task<SignedId> read_guest_token(Invocation call, std::string token) {
  auto ring = co_await guest_links::keys_of_shop(call, /*may_be_cached=*/true);
  if (auto link = guest_links::read_with(*ring.state, token)) co_return link;
  ring = co_await guest_links::keys_of_shop(call, /*may_be_cached=*/false);  // the key may be new
  co_return guest_links::read_with(*ring.state, token);
}

}  // namespace usher
