// The stored form of tickets. Never change a list of event fields: add a schema version
// (forms.hpp).
#include "actors/market/codec/event_codec.hpp"
#include "actors/market/codec/shared_fields.hpp"
#include "actors/runtime/codec/forms.hpp"

namespace usher {

static auto fields(As<Ticket::Listing> auto& x) { return std::tie(x.owner, x.title, x.price); }
static auto fields(As<Ticket::Created> auto& x) { return std::tie(x.listing, x.at); }
static auto fields(As<Ticket::Edited> auto& x) { return std::tie(x.listing); }
static auto fields(As<Ticket::Reserved> auto& x) {
  return std::tie(x.listing, x.order, x.buyer, x.at, x.deadline);
}
static auto fields(As<Ticket::Released> auto& x) { return std::tie(x.listing, x.order, x.at); }
static auto fields(As<Ticket::Sold> auto& x) { return std::tie(x.listing, x.order, x.at); }

static auto fields(As<Ticket::Hold> auto& x) { return std::tie(x.order, x.deadline, x.sold); }
static auto fields(As<Ticket::State> auto& x) { return std::tie(x.listing, x.created_at, x.hold); }

template <>
struct RecordForm<Ticket::Created> : RecordNumber<RecordType::ticket_created> {};
template <>
struct RecordForm<Ticket::Edited> : RecordNumber<RecordType::ticket_edited> {};
template <>
struct RecordForm<Ticket::Reserved> : RecordNumber<RecordType::ticket_reserved> {};
template <>
struct RecordForm<Ticket::Released> : RecordNumber<RecordType::ticket_released> {};
template <>
struct RecordForm<Ticket::Sold> : RecordNumber<RecordType::ticket_sold> {};

NewRecord encode(const Ticket::Event& event) { return encode_event(event); }

template <>
tl::expected<Ticket::Event, CodecError> decode_event<Ticket>(std::uint16_t type,
                                                             std::uint16_t schema,
                                                             std::string_view payload) {
  return decode_any(std::type_identity<Ticket::Event>{}, type, schema, payload);
}

std::string encode_state(const Ticket::State& state) { return encode_state_fields(state); }

template <>
tl::expected<Ticket::State, CodecError> decode_state<Ticket>(std::string_view bytes) {
  return decode_state_fields<Ticket::State>(bytes);
}

// ---- commands: never use a number again

static auto fields(As<Ticket::Create> auto& x) { return std::tie(x.listing); }
static auto fields(As<Ticket::Edit> auto& x) { return std::tie(x.editor, x.title, x.price); }
static auto fields(As<Ticket::Release> auto& x) { return std::tie(x.order, x.ended_at); }
static auto fields(As<Ticket::Sell> auto& x) { return std::tie(x.order, x.ended_at); }
static auto fields(As<Ticket::Relist> auto& x) { return std::tie(x.order, x.returned_at); }

template <>
struct RecordForm<Ticket::Create> : CommandNumber<1> {};
template <>
struct RecordForm<Ticket::Edit> : CommandNumber<2> {};
template <>
struct RecordForm<Ticket::Reserve> : CommandNumber<3> {};
template <>
struct RecordForm<Ticket::Release> : CommandNumber<4> {};
template <>
struct RecordForm<Ticket::Sell> : CommandNumber<5> {};
template <>
struct RecordForm<Ticket::Relist> : CommandNumber<6> {};

std::string encode_command(const Ticket::Command& command) {
  return encode_command_fields(command);
}

template <>
tl::expected<Ticket::Command, CodecError> decode_command<Ticket>(std::string_view bytes) {
  return decode_command_fields<Ticket::Command>(bytes);
}

}  // namespace usher
