// The definitions behind codec.hpp. Only a feature's *_codec.cpp includes this.
#pragma once

#include <algorithm>

#include "actors/market/core/codec.hpp"
#include "actors/runtime/codec/versioned.hpp"

namespace usher {

template <class A>
NewRecord write_shop_event(const typename A::Event& event) {
  constexpr auto& types = ShopStreams::RowOf<A>::record_types;
  static_assert(types.size() == std::variant_size_v<typename A::Event>,
                "each event needs a record type in its aggregate's row in numbers.hpp");
  return write_alternative(types[event.index()], event);
}
template <class A>
std::expected<typename A::Event, CodecError> read_shop_event(std::uint16_t type,
                                                             std::uint16_t schema,
                                                             std::string_view payload) {
  constexpr auto& types = ShopStreams::RowOf<A>::record_types;
  const auto index = std::find(types.begin(), types.end(), type) - types.begin();
  return read_alternative<typename A::Event>(static_cast<std::size_t>(index), schema, payload);
}

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is a type
#define USHER_EVENT_CODEC(A)                                                                  \
  NewRecord encode_with(EventCodec<A>, const A::Event& event) {                               \
    return write_shop_event<A>(event);                                                        \
  }                                                                                           \
  EventCodec<A>::Decoded decode_with(EventCodec<A>, std::uint16_t type, std::uint16_t schema, \
                                     std::string_view payload) {                              \
    return read_shop_event<A>(type, schema, payload);                                         \
  }

#define USHER_STATE_CODEC(A)                                                  \
  std::string encode_with(StateCodec<A>, const A::State& state) {             \
    return write_versioned_state(state);                                      \
  }                                                                           \
  StateCodec<A>::Decoded decode_with(StateCodec<A>, std::string_view bytes) { \
    return read_versioned_state<A::State>(bytes);                             \
  }

#define USHER_COMMAND_CODEC(A)                                                    \
  std::string encode_with(CommandCodec<A>, const A::Command& command) {           \
    return write_versioned_command(command);                                      \
  }                                                                               \
  CommandCodec<A>::Decoded decode_with(CommandCodec<A>, std::string_view bytes) { \
    return read_versioned_command<A::Command>(bytes);                             \
  }                                                                               \
  bool all_nodes_read_with(CommandCodec<A>, const A::Command& command) {          \
    return is_written_whole(command);                                             \
  }
// NOLINTEND(bugprone-macro-parentheses)

// Use it once for an aggregate, after any lists and earlier schemas of its types.
#define USHER_CODEC(A) USHER_EVENT_CODEC(A) USHER_STATE_CODEC(A) USHER_COMMAND_CODEC(A)

}  // namespace usher
