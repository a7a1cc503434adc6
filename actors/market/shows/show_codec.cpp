// Never change a list of fields: add a schema version (forms.hpp).
#include "actors/market/shows/show_codec.hpp"

#include "actors/market/core/shared_fields.hpp"
#include "actors/runtime/codec/stream_name.hpp"

namespace usher {

static auto fields(As<Show::Details> auto& x) {
  return std::tie(x.title, x.description, x.venue, x.organizer, x.time_zone, x.starts_at,
                  x.sale_opens_at, x.sale_closes_at, x.limit_per_buyer, x.waiting_room, x.offer_ms,
                  x.resale_cap_percent);
}
static auto fields(As<Show::Category> auto& x) {
  return std::tie(x.name, x.price, x.capacity, x.shares);
}
static auto fields(As<Show::SeatGroup> auto& x) { return std::tie(x.category, x.seats, x.price); }
static auto fields(As<Show::StoredPlan> auto& x) { return std::tie(x.digest, x.pieces, x.groups); }
static auto fields(As<Show::StandingRange> auto& x) {
  return std::tie(x.category, x.first, x.count);
}
static auto fields(As<Show::Create> auto& x) { return std::tie(x.seller, x.details, x.categories); }
static auto fields(As<Show::Edit> auto& x) { return std::tie(x.by, x.details, x.categories); }
static auto fields(As<Show::StorePlanPiece> auto& x) {
  return std::tie(x.by, x.digest, x.groups, x.index, x.count, x.bytes);
}
static auto fields(As<Show::MoveTo> auto& x) { return std::tie(x.by, x.stage); }
static auto fields(As<Show::FinishCancellation> auto&) { return std::tie(); }
static auto fields(As<Show::Remind> auto&) { return std::tie(); }  // a show has one reminder
static auto fields(As<Show::Created> auto& x) {
  return std::tie(x.seller, x.details, x.categories, x.at);
}
static auto fields(As<Show::Edited> auto& x) { return std::tie(x.details, x.categories, x.at); }
static auto fields(As<Show::PlanPieceStored> auto& x) {
  return std::tie(x.digest, x.index, x.bytes);
}
static auto fields(As<Show::PlanAdopted> auto& x) { return std::tie(x.groups, x.categories); }
static auto fields(As<Show::Moved> auto& x) { return std::tie(x.stage, x.at); }
static auto fields(As<Show::CancellationFinished> auto&) { return std::tie(); }
static auto fields(As<Show::State> auto& x) {
  return std::tie(x.seller, x.details, x.categories, x.stage, x.plan, x.upload, x.standing,
                  x.was_published, x.cancellation_finished, x.created_at, x.changed_at, x.version);
}

template <>
struct RecordForm<Show::Created> : RecordNumber<100> {};
template <>
struct RecordForm<Show::Edited> : RecordNumber<101> {};
template <>
struct RecordForm<Show::PlanPieceStored> : RecordNumber<102> {};
template <>
struct RecordForm<Show::PlanAdopted> : RecordNumber<103> {};
template <>
struct RecordForm<Show::Moved> : RecordNumber<104> {};
template <>
struct RecordForm<Show::CancellationFinished> : RecordNumber<105> {};

template <>
struct RecordForm<Show::Create> : CommandNumber<1> {};
template <>
struct RecordForm<Show::Edit> : CommandNumber<2> {};
template <>
struct RecordForm<Show::StorePlanPiece> : CommandNumber<3> {};
template <>
struct RecordForm<Show::MoveTo> : CommandNumber<4> {};
template <>
struct RecordForm<Show::FinishCancellation> : CommandNumber<5> {};
template <>
struct RecordForm<Show::Remind> : CommandNumber<6> {};

bool all_nodes_read_shows() {
  constexpr std::uint16_t version_of_shows = 12;
  return cluster_version >= version_of_shows;
}

std::string stream_of(const ShowId& id) { return stream_name(stream_kind<Show>, id.bytes()); }
Slot slot_of(const ShowId& id) { return id.slot(); }

template <>
std::optional<ShowId> key_of<Show>(std::string_view stream) {
  return id_of_stream<ShowId>(stream_kind<Show>, stream);
}

NewRecord encode(const Show::Event& event) { return encode_event(event); }

template <>
tl::expected<Show::Event, CodecError> decode_event<Show>(std::uint16_t type, std::uint16_t schema,
                                                         std::string_view payload) {
  return decode_any(std::type_identity<Show::Event>{}, type, schema, payload);
}

std::string encode_state(const Show::State& state) { return encode_state_fields(state); }

template <>
tl::expected<Show::State, CodecError> decode_state<Show>(std::string_view bytes) {
  return decode_state_fields<Show::State>(bytes);
}

std::string encode_command(const Show::Command& command) { return encode_command_fields(command); }

template <>
tl::expected<Show::Command, CodecError> decode_command<Show>(std::string_view bytes) {
  return decode_command_fields<Show::Command>(bytes);
}

}  // namespace usher
