// The stored form of places on a waiting list.
#pragma once

#include "actors/market/domain/shows/waiter.hpp"
#include "actors/runtime/codec/codec.hpp"

namespace usher {

template <>
inline constexpr char stream_kind<Waiter> = 'n';
[[nodiscard]] std::string stream_of(const WaiterId& id);
[[nodiscard]] inline Slot slot_of(const WaiterId& id) { return id.slot(); }
template <>
std::optional<WaiterId> key_of<Waiter>(std::string_view stream);

[[nodiscard]] NewRecord encode(const Waiter::Event& event);
template <>
tl::expected<Waiter::Event, CodecError> decode_event<Waiter>(std::uint16_t, std::uint16_t,
                                                             std::string_view);
[[nodiscard]] std::string encode_state(const Waiter::State& state);
template <>
tl::expected<Waiter::State, CodecError> decode_state<Waiter>(std::string_view);
template <>
tl::expected<Waiter::Command, CodecError> decode_command<Waiter>(std::string_view);

}  // namespace usher
