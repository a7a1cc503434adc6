// The stored form of signing keys and staff links.
#pragma once

#include "actors/market/core/event_codec.hpp"
#include "actors/market/domain/tickets/door_staff.hpp"
#include "actors/market/domain/tickets/ticket_keys.hpp"

namespace usher {

template <>
inline constexpr char stream_kind<TicketKeys> = 'K';
[[nodiscard]] std::string stream_of(const TicketKeysId& id);
[[nodiscard]] Slot slot_of(const TicketKeysId& id);
[[nodiscard]] NewRecord encode(const TicketKeys::Event& event);
[[nodiscard]] std::string encode_state(const TicketKeys::State& state);
[[nodiscard]] std::string encode_command(const TicketKeys::Command& command);
template <>
std::optional<TicketKeysId> key_of<TicketKeys>(std::string_view stream);
template <>
tl::expected<TicketKeys::Event, CodecError> decode_event<TicketKeys>(std::uint16_t type,
                                                                     std::uint16_t schema,
                                                                     std::string_view payload);
template <>
tl::expected<TicketKeys::State, CodecError> decode_state<TicketKeys>(std::string_view bytes);
template <>
tl::expected<TicketKeys::Command, CodecError> decode_command<TicketKeys>(std::string_view bytes);

template <>
inline constexpr char stream_kind<DoorStaff> = 'D';
[[nodiscard]] std::string stream_of(const DoorStaffId& id);
[[nodiscard]] Slot slot_of(const DoorStaffId& id);
[[nodiscard]] NewRecord encode(const DoorStaff::Event& event);
[[nodiscard]] std::string encode_state(const DoorStaff::State& state);
[[nodiscard]] std::string encode_command(const DoorStaff::Command& command);
template <>
std::optional<DoorStaffId> key_of<DoorStaff>(std::string_view stream);
template <>
tl::expected<DoorStaff::Event, CodecError> decode_event<DoorStaff>(std::uint16_t type,
                                                                   std::uint16_t schema,
                                                                   std::string_view payload);
template <>
tl::expected<DoorStaff::State, CodecError> decode_state<DoorStaff>(std::string_view bytes);
template <>
tl::expected<DoorStaff::Command, CodecError> decode_command<DoorStaff>(std::string_view bytes);

}  // namespace usher
