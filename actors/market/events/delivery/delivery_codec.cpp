#include "actors/market/events/delivery/delivery_codec.hpp"

#include <memory>
#include <utility>

#include "actors/runtime/codec/forms.hpp"

namespace usher {

// As its subscription's, but for the first letter.
std::string stream_of(const DeliveryId& id) {
  const SubscriptionId& subscription = id;
  std::string name = stream_of(subscription);
  name.front() = stream_kind<Delivery>;
  return name;
}

template <>
std::optional<DeliveryId> key_of<Delivery>(std::string_view stream) {
  if (stream.empty() || stream.front() != stream_kind<Delivery>) return std::nullopt;
  std::string name{stream};
  name.front() = stream_kind<Subscription>;
  auto subscription = key_of<Subscription>(name);
  if (!subscription) return std::nullopt;
  return DeliveryId{*std::move(subscription)};
}

// ---- what a command was before

struct NextV1 {
  std::size_t limit = 1;
  DurationMs wait_ms = 0;
  std::size_t members_max = 0;
};
static auto fields(As<NextV1> auto& x) { return std::tie(x.limit, x.wait_ms, x.members_max); }

struct NextV2 {
  std::size_t limit = 1;
  DurationMs wait_ms = 0;
  std::size_t members_max = 0;
  std::vector<LeaseId> given = {};
};
static auto fields(As<NextV2> auto& x) {
  return std::tie(x.limit, x.wait_ms, x.members_max, x.given);
}
static NextV2 lifted(NextV1 old) { return {old.limit, old.wait_ms, old.members_max}; }
static Delivery::Next lifted(NextV2 old) {
  return {old.limit, old.wait_ms, old.members_max, std::move(old.given)};
}
static NextV2 lowered(const Delivery::Next& next) {
  return {next.limit, next.wait_ms, next.members_max, next.given};
}
template <>
struct Earlier<Delivery::Next> : EarlierForms<NextV1, NextV2> {
  static constexpr std::uint16_t since = 12;
};

// ---- commands: never use a number again

static auto fields(As<LeaseId> auto& x) {
  return std::tie(x.generation, x.incarnation, x.shard, x.place, x.delivery, x.serial);
}
static auto fields(As<Delivery::Next> auto& x) {
  return std::tie(x.limit, x.wait_ms, x.members_max, x.given, x.stream_opened_at);
}
static auto fields(As<Delivery::Acknowledge> auto& x) { return std::tie(x.leases); }
static auto fields(As<Delivery::Refuse> auto& x) { return std::tie(x.leases, x.pause_ms); }
static auto fields(As<Delivery::Extend> auto& x) { return std::tie(x.leases, x.lease_ms_max); }
static auto fields(As<Delivery::TakeBack> auto& x) { return std::tie(x.leases); }
static auto fields(As<Delivery::SendAgain> auto& x) { return std::tie(x.shard, x.place); }
static auto fields(As<Delivery::Attempts> auto&) { return std::tie(); }
static auto fields(As<Delivery::Look> auto&) { return std::tie(); }
static auto fields(As<Delivery::Stay> auto&) { return std::tie(); }

template <>
struct RecordForm<Delivery::Next> : CommandNumber<1> {};
template <>
struct RecordForm<Delivery::Acknowledge> : CommandNumber<2> {};
template <>
struct RecordForm<Delivery::Refuse> : CommandNumber<3> {};
template <>
struct RecordForm<Delivery::Extend> : CommandNumber<4> {};
template <>
struct RecordForm<Delivery::TakeBack> : CommandNumber<5> {};
template <>
struct RecordForm<Delivery::SendAgain> : CommandNumber<6> {};
template <>
struct RecordForm<Delivery::Attempts> : CommandNumber<7> {};
template <>
struct RecordForm<Delivery::Look> : CommandNumber<8> {};
template <>
struct RecordForm<Delivery::Stay> : CommandNumber<9> {};

std::string encode_command(const Delivery::Command& command) {
  return encode_command_fields(command);
}

template <>
tl::expected<Delivery::Command, CodecError> decode_command<Delivery>(std::string_view bytes) {
  return decode_command_fields<Delivery::Command>(bytes);
}

// ---- answers

// Whoever was asked has the record, and whoever asked may not have it yet. Its epoch stands where
// its offset once did, which follows from the event's place.
static void put(ByteWriter& out, const std::shared_ptr<const Record>& record) {
  out.u16(record->shard).varint(record->epoch).text(record->stream).varint(record->version);
  out.u16(record->type).u16(record->schema).i64(record->time).text(record->payload);
}
static void get(ByteReader& in, std::shared_ptr<const Record>& record) {
  auto read = std::make_shared<Record>();
  read->shard = in.u16();
  read->epoch = in.varint();
  read->stream = in.text();
  read->version = in.varint();
  read->type = in.u16();
  read->schema = in.u16();
  read->time = in.i64();
  read->payload = in.text();
  record = std::move(read);
}

static auto fields(As<LoggedEvent> auto& x) { return std::tie(x.shard, x.place, x.record); }
static auto fields(As<Lease> auto& x) { return std::tie(x.id, x.event, x.wait_ms); }
static auto fields(As<Delivery::Attempt> auto& x) {
  return std::tie(x.at, x.took_ms, x.shard, x.place, x.delivery, x.status);
}
static auto fields(As<Delivery::State> auto& x) {
  return std::tie(x.leases, x.ack_wait_ms, x.refused, x.attempts, x.attempt_errors);
}

struct DeliveryStateV1 {
  Delivery::State state;
};
static auto fields(As<DeliveryStateV1> auto& x) {
  return std::tie(x.state.leases, x.state.ack_wait_ms, x.state.refused, x.state.attempts);
}
static Delivery::State lifted(DeliveryStateV1 old) { return std::move(old.state); }
static DeliveryStateV1 lowered(const Delivery::State& state) { return {state}; }
template <>
struct Earlier<Delivery::State> : EarlierForms<DeliveryStateV1> {
  static constexpr std::uint16_t since = 12;
};

std::string encode_state(const Delivery::State& state) { return encode_state_fields(state); }

template <>
tl::expected<Delivery::State, CodecError> decode_state<Delivery>(std::string_view bytes) {
  return decode_state_fields<Delivery::State>(bytes);
}

}  // namespace usher
