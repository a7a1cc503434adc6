// The wire form of what a subscription's members ask and are told. None of it is stored.
#include <memory>
#include <utility>

#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/events/delivery/delivery.hpp"

namespace usher {

// As its subscription's, but for the first letter.
std::string stream_of(const DeliveryId& key) {
  const SubscriptionId& subscription = key;
  std::string name = stream_of(subscription);
  name.front() = stream_kind<Delivery>;
  return name;
}

void parse_stream_key(std::string_view stream, std::optional<DeliveryId>& key) {
  std::optional<SubscriptionId> subscription;
  parse_stream_key(stream, subscription);
  key = std::move(subscription);
}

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

template <>
struct Earlier<Delivery::Next>
    : EarlierForms<FirstMembers<Delivery::Next, 3>, FirstMembers<Delivery::Next, 4>> {};

template <>
struct Earlier<Delivery::State> : EarlierForms<FirstMembers<Delivery::State, 4>> {};

USHER_STATE_CODEC(Delivery)
USHER_COMMAND_CODEC(Delivery)

}  // namespace usher
