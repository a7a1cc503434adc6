#include "actors/market/accounts/sealed_tokens.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <format>
#include <map>

#include "actors/market/core/sealing.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "base/byte_order_mark.hpp"
#include "base/hex.hpp"

namespace usher {
namespace {

std::string purpose_key(std::string_view key, std::string_view purpose) {
  return to_hex(hmac_of(without_bom(key), "usher token " + std::string{purpose}));
}

// Every request of a guest has a signed ID, so each thread keeps the few keys that sign them.
const std::string& signed_id_key(std::string_view key) {
  constexpr std::size_t kept_keys_max = 8;
  thread_local std::map<std::string, std::string, std::less<>> kept;
  const std::string_view signing_key = without_bom(key);
  if (const auto found = kept.find(signing_key); found != kept.end()) return found->second;
  if (kept.size() == kept_keys_max) kept.clear();
  return kept.emplace(signing_key, purpose_key(key, "signed id")).first->second;
}

bool names_address(MailKind purpose) {
  return purpose == MailKind::change_address || purpose == MailKind::sign_in_link;
}

// A mailed sign-in link names no user, so these take that place.
constexpr std::array<std::string_view, 3> operator_marks{"first operator", "operator", "recovery"};

std::string token_prefix(TokenKind kind) { return {'u', static_cast<char>(kind), '_'}; }

bool is_same_token(std::string_view token, std::string_view expected) {
  return token.size() == expected.size() &&
         CRYPTO_memcmp(token.data(), expected.data(), token.size()) == 0;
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
  std::string secret = account.password_hash;
  if (account.address_changed_at) secret += std::to_string(*account.address_changed_at);
  return {account.user, hmac_of("password mark", secret).substr(0, mark_bytes)};
}

std::string link_token(std::string_view key, MailKind purpose, const AccountLink& link,
                       TimeMs until) {
  if (names_address(purpose))
    return seal_fields(purpose_key(key, name_of(purpose)), until, link.user.text,
                       link.password_mark, link.new_address);
  return seal_fields(purpose_key(key, name_of(purpose)), until, link.user.text, link.password_mark);
}

std::optional<AccountLink> read_link_token(std::string_view key, MailKind purpose,
                                           std::string_view token, TimeMs now) {
  AccountLink link;
  const auto unseal_link = [&](auto&... more) {
    return unseal_fields(purpose_key(key, name_of(purpose)), token, now, link.user.text,
                         link.password_mark, more...);
  };
  const bool is_read = names_address(purpose) ? unseal_link(link.new_address) : unseal_link();
  return is_read ? std::optional{link} : std::nullopt;
}

std::string operator_link_token(std::string_view key, OperatorLink kind, const std::string& address,
                                TimeMs until) {
  const UserId mark{std::string{operator_marks.at(static_cast<std::size_t>(kind))}};
  // Like a mail's id, this names the link when it is used up.
  const std::string name = std::format("{} {}", mark.text, until);
  return link_token(key, MailKind::sign_in_link, {mark, to_hex(hmac_of(name, address)), address},
                    until);
}

std::optional<OperatorLink> operator_link_in(const AccountLink& link) {
  const auto* found = std::ranges::find(operator_marks, link.user.text);
  if (found == operator_marks.end()) return std::nullopt;
  return static_cast<OperatorLink>(found - operator_marks.begin());
}

std::string enrolment_token(std::string_view key, const UserId& user, const std::string& secret,
                            TimeMs until) {
  return seal_fields(purpose_key(key, "enrolment " + user.text), until, secret);
}

std::optional<std::string> read_enrolment_token(std::string_view key, const UserId& user,
                                                std::string_view token, TimeMs now) {
  std::string secret;
  if (!unseal_fields(purpose_key(key, "enrolment " + user.text), token, now, secret))
    return std::nullopt;
  return secret;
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
  if (!is_same_token(token, invitation_token(key, link))) return std::nullopt;
  return link;
}

std::string signed_id(std::string_view key, TokenKind kind, const OrderId& id, TimeMs epoch) {
  constexpr std::size_t signature_bytes = 16;
  const std::string text = token_prefix(kind) + id.hex() + std::to_string(epoch) + '_';
  return text + to_hex(hmac_of(signed_id_key(key), text).substr(0, signature_bytes));
}

bool has_kind(std::string_view token, TokenKind kind) {
  return token.starts_with(token_prefix(kind));
}

std::optional<SignedId> read_signed_id(std::string_view key, TokenKind kind,
                                       std::string_view token) {
  const std::size_t id_at = token_prefix(kind).size(), epoch_at = id_at + 2 * OrderId::size;
  if (token.size() < epoch_at) return std::nullopt;
  SignedId read{OrderId::parse(token.substr(id_at, epoch_at - id_at)).value_or(OrderId{})};
  std::from_chars(token.data() + epoch_at, token.data() + token.size(), read.epoch);
  if (!is_same_token(token, signed_id(key, kind, read.id, read.epoch))) return std::nullopt;
  return read;
}

std::uint64_t visitor_id(std::string_view key, const RoomId& room, const UserId& user) {
  const std::string hash = hmac_of(without_bom(key), "usher visitor " + room.hex() + user.text);
  return ByteReader{hash}.u64();
}

PlaceKey place_key(std::string_view key, std::uint64_t visitor) {
  return {purpose_key(key, "place " + to_hex(visitor))};
}

std::string place_token(const PlaceKey& key, const WaitingRoom::Place& place, TimeMs now) {
  return seal_fields(key.text, now + WaitingRoom::place_kept_ms, place.stage, place.arrival,
                     place.until);
}

std::optional<WaitingRoom::Place> read_place_token(const PlaceKey& key, std::string_view token,
                                                   TimeMs now) {
  WaitingRoom::Place place;
  if (!unseal_fields(key.text, token, now, place.stage, place.arrival, place.until))
    return std::nullopt;
  return place;
}

}  // namespace usher
