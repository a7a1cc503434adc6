// The codec (actors/runtime/codec/codec.hpp) of every aggregate in numbers.hpp. A caller includes
// the domain headers of the aggregates that it uses.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/core/numbers.hpp"
#include "actors/runtime/codec/additions.hpp"
#include "actors/runtime/codec/codec.hpp"
#include "actors/runtime/codec/stream_name.hpp"
#include "actors/runtime/compiled.hpp"

namespace usher {

// USHER_CODEC (codec_definitions.hpp) defines these functions. They are not templates, so that no
// other unit can instantiate one without the aggregate's earlier schemas, even in a unity build.
#pragma GCC diagnostic push
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wnon-template-friend"
#endif
template <class A>
struct EventCodec {
  using Decoded = std::expected<typename A::Event, CodecError>;
  friend NewRecord encode_with(EventCodec, const typename A::Event& event);
  friend Decoded decode_with(EventCodec, std::uint16_t type, std::uint16_t schema,
                             std::string_view payload);
};
template <class A>
struct StateCodec {
  using Decoded = std::expected<typename A::State, CodecError>;
  friend std::string encode_with(StateCodec, const typename A::State& state);
  friend Decoded decode_with(StateCodec, std::string_view bytes);
};
template <class A>
struct CommandCodec {
  using Decoded = std::expected<typename A::Command, CodecError>;
  friend std::string encode_with(CommandCodec, const typename A::Command& command);
  friend Decoded decode_with(CommandCodec, std::string_view bytes);
  friend bool all_nodes_read_with(CommandCodec, const typename A::Command& command);
};
#pragma GCC diagnostic pop

template <class Event, class A = ShopStreams::OwnerOfEvent<Event>>
[[nodiscard]] NewRecord encode(const Event& event) {
  return encode_with(EventCodec<A>{}, event);
}
template <class A>
std::expected<typename A::Event, CodecError> decode_event(std::uint16_t type, std::uint16_t schema,
                                                          std::string_view payload) {
  return decode_with(EventCodec<A>{}, type, schema, payload);
}
template <class State, class A = ShopStreams::OwnerOfState<State>>
[[nodiscard]] std::string encode_state(const State& state) {
  return encode_with(StateCodec<A>{}, state);
}
template <class A>
std::expected<typename A::State, CodecError> decode_state(std::string_view bytes) {
  return decode_with(StateCodec<A>{}, bytes);
}
template <class Command, class A = ShopStreams::OwnerOfCommand<Command>>
[[nodiscard]] std::string encode_command(const Command& command) {
  return encode_with(CommandCodec<A>{}, command);
}
template <class A>
std::expected<typename A::Command, CodecError> decode_command(std::string_view bytes) {
  return decode_with(CommandCodec<A>{}, bytes);
}

// ---- rolling upgrades

// The command itself, if it declares `since` or required_version(), and every AddedField that it
// sets. Only the Door calls it.
template <class Command, class A = ShopStreams::OwnerOfCommand<Command>>
[[nodiscard]] bool all_nodes_read(const Command& command) {
  return all_nodes_read_with(CommandCodec<A>{}, command);
}

// ---- stream names (the aggregate's letter, then the key) and the slots that select a shard

template <class A>
concept ShopAggregate = requires { typename ShopStreams::RowOf<A>; };
template <ShopAggregate A>
inline constexpr char stream_kind<A> = ShopStreams::RowOf<A>::letter;

template <class Tag, class Row = ShopStreams::RowOfKey<Id<Tag>>>
[[nodiscard]] std::string stream_of(const Id<Tag>& id) {
  return stream_name(Row::letter, id.bytes());
}
template <class Tag, class = ShopStreams::RowOfKey<Id<Tag>>>
[[nodiscard]] Slot slot_of(const Id<Tag>& id) {
  return id.slot();
}
// The caller has checked the stream's letter.
template <class Tag>
void parse_stream_key(std::string_view stream, std::optional<Id<Tag>>& key) {
  key = id_of_stream<Id<Tag>>(stream.front(), stream);
}

[[nodiscard]] std::string stream_of(const AccountKey& key);
[[nodiscard]] Slot slot_of(const AccountKey& key);
void parse_stream_key(std::string_view stream, std::optional<AccountKey>& key);
[[nodiscard]] std::string stream_of(const SellerId& key);
[[nodiscard]] Slot slot_of(const SellerId& key);
void parse_stream_key(std::string_view stream, std::optional<SellerId>& key);
[[nodiscard]] std::string stream_of(const TokenId& key);
[[nodiscard]] Slot slot_of(const TokenId& key);
void parse_stream_key(std::string_view stream, std::optional<TokenId>& key);
[[nodiscard]] std::string stream_of(const AllocatorId& key);
[[nodiscard]] Slot slot_of(const AllocatorId& key);
void parse_stream_key(std::string_view stream, std::optional<AllocatorId>& key);
[[nodiscard]] std::string stream_of(const SubscriptionId& key);
[[nodiscard]] Slot slot_of(const SubscriptionId& key);
void parse_stream_key(std::string_view stream, std::optional<SubscriptionId>& key);
[[nodiscard]] std::string stream_of(const DeliveryId& key);
void parse_stream_key(std::string_view stream, std::optional<DeliveryId>& key);

template <class A>
std::optional<typename A::Key> key_of(std::string_view stream) {
  std::optional<typename A::Key> key;
  if (stream.starts_with(stream_kind<A>)) parse_stream_key(stream, key);
  return key;
}

// ---- each feature compiles the runtime's code for its aggregates once

extern template struct Compiled<Account>;
extern template struct Compiled<Allocator>;
extern template struct Compiled<AuditEntry>;
extern template struct Compiled<Delivery>;
extern template struct Compiled<DoorStaff>;
extern template struct Compiled<Invoicer>;
extern template struct Compiled<ShopIdentity>;
extern template struct Compiled<ShopFile>;
extern template struct Compiled<Mail>;
extern template struct Compiled<Order>;
extern template struct Compiled<Organisation>;
extern template struct Compiled<Production>;
extern template struct Compiled<RequestKey>;
extern template struct Compiled<SaleProgress>;
extern template struct Compiled<Seller>;
extern template struct Compiled<ServiceToken>;
extern template struct Compiled<Show>;
extern template struct Compiled<Subscription>;
extern template struct Compiled<Ticket>;
extern template struct Compiled<TicketKeys>;
extern template struct Compiled<Treasury>;
extern template struct Compiled<Venue>;
extern template struct Compiled<Voucher>;
extern template struct Compiled<Waiter>;
extern template struct Compiled<WaitingRoom>;

}  // namespace usher
