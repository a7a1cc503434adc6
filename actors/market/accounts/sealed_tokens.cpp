#include "actors/market/accounts/sealed_tokens.hpp"

#include <openssl/crypto.h>

#include "actors/market/core/sealing.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "base/hex.hpp"

namespace usher {
namespace {

std::string purpose_key(std::string_view key, std::string_view purpose) {
  return to_hex(hmac_of(key_for_signing(key), "usher token " + std::string{purpose}));
}

template <class... Fields>
std::string seal_fields(const std::string& key, TimeMs until, const Fields&... values) {
  ByteWriter out;
  out.i64(until);
  (put(out, values), ...);
  return to_hex(seal(key, out.view()));
}

template <class... Fields>
bool unseal_fields(const std::string& key, std::string_view token, TimeMs now, Fields&... values) {
  const auto sealed = token.size() <= sealed_token_bytes_max ? from_hex(token) : std::nullopt;
  const auto bytes = sealed ? unseal(key, *sealed) : std::nullopt;
  if (!bytes) return false;
  ByteReader in{*bytes};
  const TimeMs until = in.i64();
  (get(in, values), ...);
  return in.done() && now < until;
}

}  // namespace

AccountLink link_for(const Account::State& account) {
  constexpr std::size_t mark_bytes = 12;
  return {account.user, hmac_of("password mark", account.password_hash).substr(0, mark_bytes)};
}

std::string link_token(std::string_view key, MailKind purpose, const AccountLink& link,
                       TimeMs until) {
  return seal_fields(purpose_key(key, name_of(purpose)), until, link.user.text, link.password_mark);
}

std::optional<AccountLink> read_link_token(std::string_view key, MailKind purpose,
                                           std::string_view token, TimeMs now) {
  AccountLink link;
  if (!unseal_fields(purpose_key(key, name_of(purpose)), token, now, link.user.text,
                     link.password_mark))
    return std::nullopt;
  return link;
}

std::string invitation_token(std::string_view key, const InvitationLink& link) {
  constexpr std::size_t signature_bytes = 16;
  const std::string ids = link.seller.text + link.invitation;
  return ids + to_hex(hmac_of(purpose_key(key, "invitation"), ids).substr(0, signature_bytes));
}

std::optional<InvitationLink> read_invitation_token(std::string_view key, std::string_view token) {
  constexpr std::size_t id_digits = 2 * OrganisationId::size;
  if (token.size() < 2 * id_digits) return std::nullopt;
  InvitationLink link{{std::string{token.substr(0, id_digits)}},
                      std::string{token.substr(id_digits, id_digits)}};
  const std::string expected = invitation_token(key, link);
  if (token.size() != expected.size() ||
      CRYPTO_memcmp(token.data(), expected.data(), token.size()) != 0)
    return std::nullopt;
  return link;
}

std::uint64_t visitor_id(std::string_view key, const RoomId& room, const UserId& user) {
  const std::string hash = hmac_of(key_for_signing(key), "usher visitor " + room.hex() + user.text);
  return ByteReader{hash}.u64();
}

std::string place_token(std::string_view key, std::uint64_t visitor,
                        const WaitingRoom::Place& place, TimeMs now) {
  return seal_fields(purpose_key(key, "place " + to_hex(visitor)), now + WaitingRoom::place_kept_ms,
                     place.stage, place.arrival, place.until);
}

std::optional<WaitingRoom::Place> read_place_token(std::string_view key, std::uint64_t visitor,
                                                   std::string_view token, TimeMs now) {
  WaitingRoom::Place place;
  if (!unseal_fields(purpose_key(key, "place " + to_hex(visitor)), token, now, place.stage,
                     place.arrival, place.until))
    return std::nullopt;
  return place;
}

}  // namespace usher
