// The codec of an application that says of its aggregates only what is theirs: the letter of their
// streams, the numbers of their events, and the fields (forms.hpp). All that codec.hpp asks for
// beside that follows here. To be included once, by the application's codec; where a codec is
// spread over several files, each defines its own.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "actors/runtime/codec/codec.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/codec/slips.hpp"
#include "actors/runtime/codec/stream_name.hpp"

namespace usher {

template <class A>
std::optional<typename A::Key> key_of(std::string_view stream) {
  return id_of_stream<typename A::Key>(stream_kind<A>, stream);
}

template <class... Events>
NewRecord encode(const std::variant<Events...>& event) {
  return encode_event(event);
}
template <class A>
std::expected<typename A::Event, CodecError> decode_event(std::uint16_t type, std::uint16_t schema,
                                                          std::string_view payload) {
  static_assert(!Slips<typename A::Event>::numbers, "two events have the same RecordNumber");
  static_assert(!Slips<typename A::Event>::fields, "fields() of an event leaves a member out");
  return decode_any(std::type_identity<typename A::Event>{}, type, schema, payload);
}

template <class... Commands>
std::string encode_command(const std::variant<Commands...>& command) {
  return encode_command_fields(command);
}
template <class A>
std::expected<typename A::Command, CodecError> decode_command(std::string_view bytes) {
  static_assert(!Slips<typename A::Command>::numbers, "two commands have the same CommandNumber");
  static_assert(!Slips<typename A::Command>::fields, "fields() of a command leaves a member out");
  return decode_command_fields<typename A::Command>(bytes);
}

template <Composite State>
std::string encode_state(const State& state) {
  return encode_state_fields(state);
}
template <class A>
std::expected<typename A::State, CodecError> decode_state(std::string_view bytes) {
  static_assert(lists_all_members<typename A::State>, "fields() of the state leaves a member out");
  return decode_state_fields<typename A::State>(bytes);
}

}  // namespace usher
