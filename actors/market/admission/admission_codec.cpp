#include "actors/market/admission/admission_codec.hpp"

#include "actors/market/core/shared_fields.hpp"
#include "actors/runtime/codec/stream_name.hpp"

namespace usher {

static auto fields(As<SigningKey> auto& x) {
  return std::tie(x.seed, x.public_key, x.signs_from, x.revoked);
}
static auto fields(As<StaffLink> auto& x) {
  return std::tie(x.id, x.label, x.staff.seller, x.staff.show, x.digest, x.created_at);
}

static auto fields(As<TicketKeys::Add> auto& x) { return std::tie(x.key, x.only_as_first); }
static auto fields(As<TicketKeys::Revoke> auto& x) { return std::tie(x.number); }
static auto fields(As<TicketKeys::Added> auto& x) { return std::tie(x.key); }
static auto fields(As<TicketKeys::Revoked> auto& x) { return std::tie(x.number); }
static auto fields(As<TicketKeys::State> auto& x) { return std::tie(x.keys); }

template <>
struct RecordForm<TicketKeys::Add> : CommandNumber<1> {};
template <>
struct RecordForm<TicketKeys::Revoke> : CommandNumber<2> {};
template <>
struct RecordForm<TicketKeys::Added> : RecordNumber<RecordType::ticket_key_added> {};
template <>
struct RecordForm<TicketKeys::Revoked> : RecordNumber<RecordType::ticket_key_revoked> {};

std::string stream_of(const TicketKeysId& id) {
  return stream_name(stream_kind<TicketKeys>, id.bytes());
}
Slot slot_of(const TicketKeysId& id) { return id.slot(); }
NewRecord encode(const TicketKeys::Event& event) { return encode_event(event); }
std::string encode_state(const TicketKeys::State& state) { return encode_state_fields(state); }
std::string encode_command(const TicketKeys::Command& command) {
  return encode_command_fields(command);
}
template <>
std::optional<TicketKeysId> key_of<TicketKeys>(std::string_view stream) {
  return id_of_stream<TicketKeysId>(stream_kind<TicketKeys>, stream);
}
template <>
tl::expected<TicketKeys::Event, CodecError> decode_event<TicketKeys>(std::uint16_t type,
                                                                     std::uint16_t schema,
                                                                     std::string_view payload) {
  return decode_any(std::type_identity<TicketKeys::Event>{}, type, schema, payload);
}
template <>
tl::expected<TicketKeys::State, CodecError> decode_state<TicketKeys>(std::string_view bytes) {
  return decode_state_fields<TicketKeys::State>(bytes);
}
template <>
tl::expected<TicketKeys::Command, CodecError> decode_command<TicketKeys>(std::string_view bytes) {
  return decode_command_fields<TicketKeys::Command>(bytes);
}

static auto fields(As<DoorStaff::Grant> auto& x) { return std::tie(x.link); }
static auto fields(As<DoorStaff::Revoke> auto& x) { return std::tie(x.link); }
static auto fields(As<DoorStaff::Granted> auto& x) { return std::tie(x.link); }
static auto fields(As<DoorStaff::Revoked> auto& x) { return std::tie(x.link); }
static auto fields(As<DoorStaff::State> auto& x) { return std::tie(x.links); }

template <>
struct RecordForm<DoorStaff::Grant> : CommandNumber<1> {};
template <>
struct RecordForm<DoorStaff::Revoke> : CommandNumber<2> {};
template <>
struct RecordForm<DoorStaff::Granted> : RecordNumber<RecordType::staff_link_granted> {};
template <>
struct RecordForm<DoorStaff::Revoked> : RecordNumber<RecordType::staff_link_revoked> {};

std::string stream_of(const DoorStaffId& id) {
  return stream_name(stream_kind<DoorStaff>, id.bytes());
}
Slot slot_of(const DoorStaffId& id) { return id.slot(); }
NewRecord encode(const DoorStaff::Event& event) { return encode_event(event); }
std::string encode_state(const DoorStaff::State& state) { return encode_state_fields(state); }
std::string encode_command(const DoorStaff::Command& command) {
  return encode_command_fields(command);
}
template <>
std::optional<DoorStaffId> key_of<DoorStaff>(std::string_view stream) {
  return id_of_stream<DoorStaffId>(stream_kind<DoorStaff>, stream);
}
template <>
tl::expected<DoorStaff::Event, CodecError> decode_event<DoorStaff>(std::uint16_t type,
                                                                   std::uint16_t schema,
                                                                   std::string_view payload) {
  return decode_any(std::type_identity<DoorStaff::Event>{}, type, schema, payload);
}
template <>
tl::expected<DoorStaff::State, CodecError> decode_state<DoorStaff>(std::string_view bytes) {
  return decode_state_fields<DoorStaff::State>(bytes);
}
template <>
tl::expected<DoorStaff::Command, CodecError> decode_command<DoorStaff>(std::string_view bytes) {
  return decode_command_fields<DoorStaff::Command>(bytes);
}

}  // namespace usher
