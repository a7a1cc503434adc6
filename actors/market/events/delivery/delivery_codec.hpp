// What members ask and are told, as bytes: for the node that leads the subscription's shard. None
// of it is ever stored.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "actors/market/events/subscription_codec.hpp"
#include "actors/market/events/delivery/delivery.hpp"

namespace usher {

template <>
inline constexpr char stream_kind<Delivery> = 'd';  // no stream has that name: only asks go there
[[nodiscard]] std::string stream_of(const DeliveryId& id);
template <>
std::optional<DeliveryId> key_of<Delivery>(std::string_view stream);

[[nodiscard]] std::string encode_command(const Delivery::Command& command);
template <>
tl::expected<Delivery::Command, CodecError> decode_command<Delivery>(std::string_view);
[[nodiscard]] std::string encode_state(const Delivery::State& state);
template <>
tl::expected<Delivery::State, CodecError> decode_state<Delivery>(std::string_view);

}  // namespace usher
