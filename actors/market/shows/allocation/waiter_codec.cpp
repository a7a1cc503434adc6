#include "actors/market/shows/allocation/waiter_codec.hpp"

#include "actors/market/core/shared_fields.hpp"
#include "actors/runtime/codec/stream_name.hpp"

namespace usher {

static constexpr Waiter::Status last_of(Waiter::Status) { return Waiter::Status::left; }

static auto fields(As<Waiter::Wish> auto& x) {
  return std::tie(x.show, x.buyer, x.category, x.quantity, x.rank);
}
static auto fields(As<Waiter::Joined> auto& x) { return std::tie(x.wish); }
static auto fields(As<Waiter::Ended> auto& x) { return std::tie(x.status); }
static auto fields(As<Waiter::State> auto& x) { return std::tie(x.wish, x.status); }

template <>
struct RecordForm<Waiter::Joined> : RecordNumber<205> {};
template <>
struct RecordForm<Waiter::Ended> : RecordNumber<206> {};

std::string stream_of(const WaiterId& id) { return stream_name(stream_kind<Waiter>, id.bytes()); }

template <>
std::optional<WaiterId> key_of<Waiter>(std::string_view stream) {
  return id_of_stream<WaiterId>(stream_kind<Waiter>, stream);
}

NewRecord encode(const Waiter::Event& event) { return encode_event(event); }

template <>
tl::expected<Waiter::Event, CodecError> decode_event<Waiter>(std::uint16_t type,
                                                             std::uint16_t schema,
                                                             std::string_view payload) {
  return decode_any(std::type_identity<Waiter::Event>{}, type, schema, payload);
}

std::string encode_state(const Waiter::State& state) { return encode_state_fields(state); }

template <>
tl::expected<Waiter::State, CodecError> decode_state<Waiter>(std::string_view bytes) {
  return decode_state_fields<Waiter::State>(bytes);
}

// Its commands never leave the allocator.
template <>
tl::expected<Waiter::Command, CodecError> decode_command<Waiter>(std::string_view) {
  return tl::unexpected{CodecError::unknown_type};
}

}  // namespace usher
