// The stored form of mail and audit entries, and the wire form of waiting room visits.
#pragma once

#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/market/domain/accounts/mail.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"
#include "actors/runtime/codec/codec.hpp"

namespace usher {

// Whether every node reads these types and Account::Update. Until then none may be sent.
[[nodiscard]] bool all_nodes_read_customer_records();

template <>
inline constexpr char stream_kind<Mail> = 'm';
[[nodiscard]] std::string stream_of(const MailId& id);
[[nodiscard]] inline Slot slot_of(const MailId& id) { return id.slot(); }
template <>
std::optional<MailId> key_of<Mail>(std::string_view stream);
[[nodiscard]] std::string encode_state(const Mail::State& state);
template <>
tl::expected<Mail::State, CodecError> decode_state<Mail>(std::string_view);
[[nodiscard]] std::string encode_command(const Mail::Command& command);
template <>
tl::expected<Mail::Command, CodecError> decode_command<Mail>(std::string_view);
[[nodiscard]] NewRecord encode(const Mail::Event& event);
template <>
tl::expected<Mail::Event, CodecError> decode_event<Mail>(std::uint16_t, std::uint16_t,
                                                         std::string_view);

template <>
inline constexpr char stream_kind<AuditEntry> = 'u';
[[nodiscard]] std::string stream_of(const AuditId& id);
[[nodiscard]] inline Slot slot_of(const AuditId& id) { return id.slot(); }
template <>
std::optional<AuditId> key_of<AuditEntry>(std::string_view stream);
[[nodiscard]] std::string encode_state(const AuditEntry::State& state);
template <>
tl::expected<AuditEntry::State, CodecError> decode_state<AuditEntry>(std::string_view);
[[nodiscard]] std::string encode_command(const AuditEntry::Command& command);
template <>
tl::expected<AuditEntry::Command, CodecError> decode_command<AuditEntry>(std::string_view);
[[nodiscard]] NewRecord encode(const AuditEntry::Event& event);
template <>
tl::expected<AuditEntry::Event, CodecError> decode_event<AuditEntry>(std::uint16_t, std::uint16_t,
                                                                     std::string_view);

template <>
inline constexpr char stream_kind<WaitingRoom> = 'q';
[[nodiscard]] std::string stream_of(const RoomId& id);
[[nodiscard]] inline Slot slot_of(const RoomId& id) { return id.slot(); }
template <>
std::optional<RoomId> key_of<WaitingRoom>(std::string_view stream);
[[nodiscard]] std::string encode_state(const WaitingRoom::State& state);
template <>
tl::expected<WaitingRoom::State, CodecError> decode_state<WaitingRoom>(std::string_view);
[[nodiscard]] std::string encode_command(const WaitingRoom::Command& command);
template <>
tl::expected<WaitingRoom::Command, CodecError> decode_command<WaitingRoom>(std::string_view);

}  // namespace usher
