// Stream names and slots are stored: never change them.
#include "actors/market/core/codec.hpp"

#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/domain/ledger/seller.hpp"

namespace usher {

std::string stream_of(const AccountKey& key) { return stream_kind<Account> + key.text; }
// A user id has the slot of the address that signed up.
Slot slot_of(const AccountKey& key) {
  const auto id = key.id();
  return id ? id->slot() : slot_of_text(key.text);
}
void parse_stream_key(std::string_view stream, std::optional<AccountKey>& key) {
  key.emplace().text = stream.substr(1);
}

std::string stream_of(const SellerId& key) { return stream_kind<Seller> + key.text; }
Slot slot_of(const SellerId& key) { return slot_of_text(key.text); }
void parse_stream_key(std::string_view stream, std::optional<SellerId>& key) {
  key = SellerId{std::string{stream.substr(1)}};
}

std::string stream_of(const TokenId& key) {
  return stream_name(stream_kind<ServiceToken>, key.bytes);
}
// A hash: any two bytes of it are spread evenly.
Slot slot_of(const TokenId& key) { return static_cast<Slot>((key.bytes[0] << 8) | key.bytes[1]); }
void parse_stream_key(std::string_view stream, std::optional<TokenId>& key) {
  if (const auto bytes = bytes_of_stream<sizeof(TokenId::bytes)>(stream.front(), stream))
    key = TokenId{*bytes};
}

// Neither part has a slash in it.
std::string stream_of(const SubscriptionId& key) {
  return stream_kind<Subscription> + key.service + '/' + key.name;
}
Slot slot_of(const SubscriptionId& key) { return slot_of_text(key.service + '/' + key.name); }
void parse_stream_key(std::string_view stream, std::optional<SubscriptionId>& key) {
  if (const auto slash = stream.find('/'); slash != std::string_view::npos)
    key = SubscriptionId{std::string{stream.substr(1, slash - 1)},
                         std::string{stream.substr(slash + 1)}};
}

}  // namespace usher
