// Subscriptions and service tokens as bytes, beside the shop's other codecs (event_codec.hpp).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/runtime/codec/codec.hpp"

namespace usher {

// Record types, of the same numbers as RecordType: 64 to 89 are these. Persisted: never renumber.
enum class SubscriptionRecord : std::uint16_t {
  made = 64,
  changed = 65,
  deleted = 66,
  replayed = 67,
  buried = 68,
  settled = 69,
  rotated = 70,
  stopped = 71,
  token_issued = 80,
  token_revoked = 81,
};

template <>
inline constexpr char stream_kind<Subscription> = 's';
template <>
inline constexpr char stream_kind<ServiceToken> = 'v';
[[nodiscard]] std::string stream_of(const SubscriptionId& id);
[[nodiscard]] std::string stream_of(const TokenId& id);
[[nodiscard]] Slot slot_of(const SubscriptionId& id);
[[nodiscard]] Slot slot_of(const TokenId& id);
template <>
std::optional<SubscriptionId> key_of<Subscription>(std::string_view stream);
template <>
std::optional<TokenId> key_of<ServiceToken>(std::string_view stream);

[[nodiscard]] NewRecord encode(const Subscription::Event& event);
[[nodiscard]] NewRecord encode(const ServiceToken::Event& event);
template <>
tl::expected<Subscription::Event, CodecError> decode_event<Subscription>(std::uint16_t,
                                                                         std::uint16_t,
                                                                         std::string_view);
template <>
tl::expected<ServiceToken::Event, CodecError> decode_event<ServiceToken>(std::uint16_t,
                                                                         std::uint16_t,
                                                                         std::string_view);
[[nodiscard]] std::string encode_state(const Subscription::State& state);
[[nodiscard]] std::string encode_state(const ServiceToken::State& state);
template <>
tl::expected<Subscription::State, CodecError> decode_state<Subscription>(std::string_view);
template <>
tl::expected<ServiceToken::State, CodecError> decode_state<ServiceToken>(std::string_view);
[[nodiscard]] std::string encode_command(const Subscription::Command& command);
[[nodiscard]] std::string encode_command(const ServiceToken::Command& command);
template <>
tl::expected<Subscription::Command, CodecError> decode_command<Subscription>(std::string_view);
template <>
tl::expected<ServiceToken::Command, CodecError> decode_command<ServiceToken>(std::string_view);

// False: while a cluster is upgraded, as nodes of the release before do not know all of its scopes.
[[nodiscard]] bool is_read_by_all_nodes(const ServiceToken::Grant& grant);

}  // namespace usher
