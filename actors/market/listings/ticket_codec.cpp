// The stored form of tickets. Never change a list of event fields: add a schema version
// (forms.hpp).
//
// A show's events, and states that need more than the base fields, add `extended_schema` to their
// schema number and carry further fields. All other tickets keep the bytes that earlier releases
// read.
#include "actors/market/core/event_codec.hpp"
#include "actors/market/core/shared_fields.hpp"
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
static auto fields(As<Ticket::Seat> auto& x) {
  return std::tie(x.index, x.category, x.section, x.row, x.number);
}
static auto fields(As<Ticket::Scan> auto& x) { return std::tie(x.id, x.at, x.device); }
static auto fields(As<Ticket::CalledOff> auto&) { return std::tie(); }
static auto fields(As<Ticket::SeatHeld> auto& x) {
  return std::tie(x.listing, x.seat, x.order, x.buyer, x.at, x.deadline);
}
static auto fields(As<Ticket::ResaleReserved> auto& x) {
  return std::tie(x.listing, x.order, x.buyer, x.at, x.deadline, x.reseller, x.by_payout, x.seat);
}
static auto fields(As<Ticket::Voided> auto& x) { return std::tie(x.order, x.at, x.relists); }
static auto fields(As<Ticket::Admitted> auto& x) { return std::tie(x.code, x.scan); }
static auto fields(As<Ticket::AdmissionUndone> auto& x) { return std::tie(x.scan); }
static auto fields(As<Ticket::Reissued> auto& x) {
  return std::tie(x.from, x.to, x.voided, x.code, x.at);
}
static auto fields(As<Ticket::ResaleOffered> auto& x) {
  return std::tie(x.reseller, x.by_payout, x.until);
}
static auto fields(As<Ticket::ResaleEnded> auto&) { return std::tie(); }
static auto fields(As<Ticket::ResaleCapped> auto& x) { return std::tie(x.cap); }
static auto fields(As<Ticket::Withdrawn> auto&) { return std::tie(); }
static auto fields(As<Ticket::TakenDown> auto&) { return std::tie(); }
static auto fields(As<Ticket::Amended> auto& x) { return std::tie(x.listing, x.order, x.change); }

static auto fields(As<Ticket::Hold> auto& x) { return std::tie(x.order, x.deadline, x.sold); }
static auto fields(As<Ticket::State> auto& x) { return std::tie(x.listing, x.created_at, x.hold); }

static constexpr std::uint8_t extended_schema = 64;

static auto extension(As<Ticket::Hold> auto& x) {
  return std::tie(x.holder, x.code, x.reissues, x.transferred, x.voided);
}
static auto fields(As<Ticket::Resale> auto& x) {
  return std::tuple_cat(std::tie(x.paid, x.by_payout, x.relists, x.until, x.sale),
                        extension(x.sale));
}
static auto fields(As<Ticket::Resold> auto& x) {
  return std::tie(x.from, x.to, x.paid, x.price, x.by_payout, x.at);
}
static auto extension(As<Ticket::State> auto& x) {
  return std::tie(x.listing.show, x.seat, x.admission, x.resale, x.resales, x.resale_cap,
                  x.face_value, x.withdrawn, x.taken_down, x.called_off, x.buyer);
}

static bool is_extended(const Ticket::State& state) {
  const Ticket::State plain{};
  const Ticket::Hold plain_hold{};
  return extension(state) != extension(plain) ||
         (state.hold && extension(*state.hold) != extension(plain_hold));
}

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
template <>
struct RecordForm<Ticket::SeatHeld> : RecordNumber<RecordType::ticket_seat_held> {};
template <>
struct RecordForm<Ticket::ResaleReserved> : RecordNumber<RecordType::ticket_resale_reserved> {};
template <>
struct RecordForm<Ticket::Amended> : RecordNumber<RecordType::ticket_amended> {};

NewRecord encode(const Ticket::Event& event) {
  NewRecord record = encode_event(event);
  if (const auto& show = Ticket::listing_in(event).show) {
    ByteWriter out;
    put(out, *show);
    record.payload = out.raw(record.payload).take();
    record.schema |= extended_schema;
  }
  return record;
}

template <>
tl::expected<Ticket::Event, CodecError> decode_event<Ticket>(std::uint16_t type,
                                                             std::uint16_t schema,
                                                             std::string_view payload) {
  constexpr std::type_identity<Ticket::Event> events;
  if (schema < extended_schema) return decode_any(events, type, schema, payload);
  ByteReader in{payload};
  ShowId show;
  get(in, show);
  const auto base = static_cast<std::uint16_t>(schema - extended_schema);
  auto event = decode_any(events, type, base, in.ok() ? in.rest() : std::string_view{});
  if (event) Ticket::listing_in(*event).show = show;
  return event;
}

std::string encode_state(const Ticket::State& state) {
  if (!is_extended(state)) return encode_state_fields(state);
  ByteWriter out;
  const auto put_all = [&out](const auto&... field) { (put(out, field), ...); };
  out.u8(extended_schema + 1);
  put(out, state);
  std::apply(put_all, extension(state));
  if (state.hold) std::apply(put_all, extension(*state.hold));
  return out.take();
}

template <>
tl::expected<Ticket::State, CodecError> decode_state<Ticket>(std::string_view bytes) {
  ByteReader in{bytes};
  if (in.u8() != extended_schema + 1) return decode_state_fields<Ticket::State>(bytes);
  const auto get_all = [&in](auto&... field) { (get(in, field), ...); };
  Ticket::State state;
  get(in, state);
  std::apply(get_all, extension(state));
  if (state.hold) std::apply(get_all, extension(*state.hold));
  if (!in.done() || !is_extended(state)) return tl::unexpected{CodecError::malformed};
  return state;
}

// ---- commands: never use a number again

static auto fields(As<Ticket::Create> auto& x) { return std::tie(x.listing); }
static auto fields(As<Ticket::Edit> auto& x) { return std::tie(x.editor, x.title, x.price); }
static auto fields(As<Ticket::Release> auto& x) { return std::tie(x.order, x.ended_at); }
static auto fields(As<Ticket::Sell> auto& x) { return std::tie(x.order, x.ended_at); }
static auto fields(As<Ticket::Relist> auto& x) { return std::tie(x.order, x.returned_at); }
static auto fields(As<Ticket::Claimant> auto& x) { return std::tie(x.user, x.buyer_of); }
static auto fields(As<Ticket::Staff> auto& x) { return std::tie(x.seller, x.show); }
static auto fields(As<Ticket::Void> auto& x) { return std::tie(x.order, x.returned_at); }
static auto fields(As<Ticket::CallOff> auto&) { return std::tie(); }
static auto fields(As<Ticket::HoldSeat> auto& x) {
  return std::tie(x.listing, x.listing.show, x.seat, x.order, x.buyer, x.deadline);
}
static auto fields(As<Ticket::CheckIn> auto& x) { return std::tie(x.staff, x.code, x.scan); }
static auto fields(As<Ticket::UndoCheckIn> auto& x) { return std::tie(x.staff, x.scan); }
static auto fields(As<Ticket::Reissue> auto& x) { return std::tie(x.by, x.to, x.code); }
static auto fields(As<Ticket::OfferResale> auto& x) {
  return std::tie(x.by, x.price, x.by_payout, x.cap_percent, x.until);
}
static auto fields(As<Ticket::EndResale> auto& x) { return std::tie(x.by); }
static auto fields(As<Ticket::CapResale> auto& x) { return std::tie(x.by, x.cap); }
static auto fields(As<Ticket::Withdraw> auto& x) { return std::tie(x.by); }
static auto fields(As<Ticket::TakeDown> auto&) { return std::tie(); }
static auto fields(As<Ticket::Remind> auto&) { return std::tie(); }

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
template <>
struct RecordForm<Ticket::Void> : CommandNumber<7> {};
template <>
struct RecordForm<Ticket::CallOff> : CommandNumber<8> {};
template <>
struct RecordForm<Ticket::HoldSeat> : CommandNumber<9> {};
template <>
struct RecordForm<Ticket::CheckIn> : CommandNumber<10> {};
template <>
struct RecordForm<Ticket::UndoCheckIn> : CommandNumber<11> {};
template <>
struct RecordForm<Ticket::Reissue> : CommandNumber<12> {};
template <>
struct RecordForm<Ticket::OfferResale> : CommandNumber<13> {};
template <>
struct RecordForm<Ticket::EndResale> : CommandNumber<14> {};
template <>
struct RecordForm<Ticket::CapResale> : CommandNumber<15> {};
template <>
struct RecordForm<Ticket::Withdraw> : CommandNumber<16> {};
template <>
struct RecordForm<Ticket::TakeDown> : CommandNumber<17> {};
template <>
struct RecordForm<Ticket::Remind> : CommandNumber<18> {};

std::string encode_command(const Ticket::Command& command) {
  return encode_command_fields(command);
}

template <>
tl::expected<Ticket::Command, CodecError> decode_command<Ticket>(std::string_view bytes) {
  return decode_command_fields<Ticket::Command>(bytes);
}

}  // namespace usher
