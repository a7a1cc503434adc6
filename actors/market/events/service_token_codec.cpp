// The stored form of service tokens. Never change a list of event fields: add a schema version
// (forms.hpp).
#include <algorithm>

#include "actors/market/events/subscription_codec.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/codec/stream_name.hpp"

namespace usher {

std::string stream_of(const TokenId& id) {
  return stream_name(stream_kind<ServiceToken>, id.bytes);
}
// A hash: any two bytes of it are spread evenly.
Slot slot_of(const TokenId& id) { return static_cast<Slot>((id.bytes[0] << 8) | id.bytes[1]); }

template <>
std::optional<TokenId> key_of<ServiceToken>(std::string_view stream) {
  const auto bytes = bytes_of_stream<sizeof(TokenId::bytes)>(stream_kind<ServiceToken>, stream);
  if (!bytes) return std::nullopt;
  return TokenId{*bytes};
}

static auto fields(As<ServiceToken::Grant> auto& x) {
  return std::tie(x.service, x.scopes, x.subjects, x.expires_at);
}
static auto fields(As<ServiceToken::Issued> auto& x) { return std::tie(x.grant, x.at); }
static auto fields(As<ServiceToken::Revoked> auto& x) { return std::tie(x.at); }
static auto fields(As<ServiceToken::State> auto& x) {
  return std::tie(x.grant, x.issued_at, x.is_revoked);
}

template <>
struct RecordForm<ServiceToken::Issued> : RecordNumber<SubscriptionRecord::token_issued> {};
template <>
struct RecordForm<ServiceToken::Revoked> : RecordNumber<SubscriptionRecord::token_revoked> {};

NewRecord encode(const ServiceToken::Event& event) { return encode_event(event); }

template <>
tl::expected<ServiceToken::Event, CodecError> decode_event<ServiceToken>(std::uint16_t type,
                                                                         std::uint16_t schema,
                                                                         std::string_view payload) {
  return decode_any(std::type_identity<ServiceToken::Event>{}, type, schema, payload);
}

std::string encode_state(const ServiceToken::State& state) { return encode_state_fields(state); }

template <>
tl::expected<ServiceToken::State, CodecError> decode_state<ServiceToken>(std::string_view bytes) {
  return decode_state_fields<ServiceToken::State>(bytes);
}

bool is_read_by_all_nodes(const ServiceToken::Grant& grant) {
  constexpr std::uint16_t version_of_cluster_scope = 10;  // link_version of its release
  return cluster_version >= version_of_cluster_scope ||
         std::find(grant.scopes.begin(), grant.scopes.end(), Scope::cluster) == grant.scopes.end();
}

// ---- commands: never use a number again

static auto fields(As<ServiceToken::Issue> auto& x) { return std::tie(x.grant); }
static auto fields(As<ServiceToken::Revoke> auto&) { return std::tie(); }

template <>
struct RecordForm<ServiceToken::Issue> : CommandNumber<1> {};
template <>
struct RecordForm<ServiceToken::Revoke> : CommandNumber<2> {};

std::string encode_command(const ServiceToken::Command& command) {
  return encode_command_fields(command);
}

template <>
tl::expected<ServiceToken::Command, CodecError> decode_command<ServiceToken>(
    std::string_view bytes) {
  return decode_command_fields<ServiceToken::Command>(bytes);
}

}  // namespace usher
