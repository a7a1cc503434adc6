// The stored form of subscriptions. Never change a list of event fields: add a schema version
// (forms.hpp).
#include "actors/market/events/subscription_codec.hpp"

#include "actors/runtime/codec/forms.hpp"

namespace usher {

// Neither part has a slash in it.
std::string stream_of(const SubscriptionId& id) {
  return stream_kind<Subscription> + id.service + '/' + id.name;
}
Slot slot_of(const SubscriptionId& id) { return slot_of_text(id.service + '/' + id.name); }

template <>
std::optional<SubscriptionId> key_of<Subscription>(std::string_view stream) {
  const auto slash = stream.find('/');
  if (slash == std::string_view::npos || stream.front() != stream_kind<Subscription>)
    return std::nullopt;
  return SubscriptionId{std::string{stream.substr(1, slash - 1)},
                        std::string{stream.substr(slash + 1)}};
}

static auto fields(As<Subscription::Definition> auto& x) {
  return std::tie(x.subjects, x.ack_wait_ms, x.in_flight_max, x.deliveries_max,
                  x.waits_behind_letters, x.url);
}
static auto fields(As<Subscription::Start> auto& x) { return std::tie(x.from, x.places); }
static auto fields(As<Subscription::Letter> auto& x) {
  return std::tie(x.shard, x.place, x.deliveries, x.at);
}
static auto fields(As<Subscription::Former> auto& x) { return std::tie(x.subjects, x.until); }

static auto fields(As<Subscription::Made> auto& x) { return std::tie(x.definition, x.start, x.at); }
static auto fields(As<Subscription::Changed> auto& x) { return std::tie(x.definition, x.end); }
static auto fields(As<Subscription::Deleted> auto& x) { return std::tie(x.at); }
static auto fields(As<Subscription::Replayed> auto& x) { return std::tie(x.start, x.at); }
static auto fields(As<Subscription::Buried> auto& x) { return std::tie(x.letter); }
static auto fields(As<Subscription::Settled> auto& x) { return std::tie(x.shard, x.place); }
static auto fields(As<Subscription::Rotated> auto& x) { return std::tie(x.secret, x.former_until); }
static auto fields(As<Subscription::Stopped> auto& x) { return std::tie(x.why, x.at); }
static auto fields(As<Subscription::State> auto& x) {
  return std::tie(x.definition, x.start, x.generation, x.is_deleted, x.is_replay, x.former,
                  x.letters, x.made_at, x.secret, x.former_secret, x.former_until, x.stopped);
}

template <>
struct RecordForm<Subscription::Made> : RecordNumber<SubscriptionRecord::made> {};
template <>
struct RecordForm<Subscription::Changed> : RecordNumber<SubscriptionRecord::changed> {};
template <>
struct RecordForm<Subscription::Deleted> : RecordNumber<SubscriptionRecord::deleted> {};
template <>
struct RecordForm<Subscription::Replayed> : RecordNumber<SubscriptionRecord::replayed> {};
template <>
struct RecordForm<Subscription::Buried> : RecordNumber<SubscriptionRecord::buried> {};
template <>
struct RecordForm<Subscription::Settled> : RecordNumber<SubscriptionRecord::settled> {};
template <>
struct RecordForm<Subscription::Rotated> : RecordNumber<SubscriptionRecord::rotated> {};
template <>
struct RecordForm<Subscription::Stopped> : RecordNumber<SubscriptionRecord::stopped> {};

NewRecord encode(const Subscription::Event& event) { return encode_event(event); }

template <>
tl::expected<Subscription::Event, CodecError> decode_event<Subscription>(std::uint16_t type,
                                                                         std::uint16_t schema,
                                                                         std::string_view payload) {
  return decode_any(std::type_identity<Subscription::Event>{}, type, schema, payload);
}

std::string encode_state(const Subscription::State& state) { return encode_state_fields(state); }

template <>
tl::expected<Subscription::State, CodecError> decode_state<Subscription>(std::string_view bytes) {
  return decode_state_fields<Subscription::State>(bytes);
}

// ---- commands: never use a number again

static auto fields(As<Subscription::Put> auto& x) { return std::tie(x.definition, x.start, x.end); }
static auto fields(As<Subscription::Delete> auto&) { return std::tie(); }
static auto fields(As<Subscription::Replay> auto& x) { return std::tie(x.start); }
static auto fields(As<Subscription::Bury> auto& x) { return std::tie(x.generation, x.letter); }
static auto fields(As<Subscription::Settle> auto& x) { return std::tie(x.shard, x.place); }
static auto fields(As<Subscription::Rotate> auto& x) { return std::tie(x.secret, x.overlap_ms); }
static auto fields(As<Subscription::Stop> auto& x) { return std::tie(x.generation, x.why); }

template <>
struct RecordForm<Subscription::Put> : CommandNumber<1> {};
template <>
struct RecordForm<Subscription::Delete> : CommandNumber<2> {};
template <>
struct RecordForm<Subscription::Replay> : CommandNumber<3> {};
template <>
struct RecordForm<Subscription::Bury> : CommandNumber<4> {};
template <>
struct RecordForm<Subscription::Settle> : CommandNumber<5> {};
template <>
struct RecordForm<Subscription::Rotate> : CommandNumber<6> {};
template <>
struct RecordForm<Subscription::Stop> : CommandNumber<7> {};

std::string encode_command(const Subscription::Command& command) {
  return encode_command_fields(command);
}

template <>
tl::expected<Subscription::Command, CodecError> decode_command<Subscription>(
    std::string_view bytes) {
  return decode_command_fields<Subscription::Command>(bytes);
}

}  // namespace usher
