// The stored form of shows. Their record types are 100 to 109.
#pragma once

#include "actors/market/domain/shows/show.hpp"
#include "actors/runtime/codec/codec.hpp"

namespace usher {

// Until this holds, no command may be sent to a show.
[[nodiscard]] bool all_nodes_read_shows();

template <>
inline constexpr char stream_kind<Show> = 'h';
[[nodiscard]] std::string stream_of(const ShowId& id);
[[nodiscard]] Slot slot_of(const ShowId& id);
template <>
std::optional<ShowId> key_of<Show>(std::string_view stream);

[[nodiscard]] NewRecord encode(const Show::Event& event);
template <>
tl::expected<Show::Event, CodecError> decode_event<Show>(std::uint16_t, std::uint16_t,
                                                         std::string_view);
[[nodiscard]] std::string encode_state(const Show::State& state);
template <>
tl::expected<Show::State, CodecError> decode_state<Show>(std::string_view);
[[nodiscard]] std::string encode_command(const Show::Command& command);
template <>
tl::expected<Show::Command, CodecError> decode_command<Show>(std::string_view);

}  // namespace usher
