// Events, states and commands whose fields are derived (members.hpp), with their schema number and
// their added fields. Without an added field, the bytes are those of forms.hpp.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "actors/runtime/codec/additions.hpp"
#include "persistence/journal/erasure.hpp"

namespace usher {

// ---- schemas, as Earlier<T> declares them

// Returns the schema that it wrote.
template <class T>
std::uint8_t put_declared_schema(ByteWriter& out, const T& value) {
  const std::uint8_t schema = written_schema<T>();
  put_as(schema, out, value);
  return schema;
}

namespace detail {

template <class Form, class T>
bool get_lifted(ByteReader& in, T& value) {
  Form old{};
  get(in, old);
  value = lift<T>(std::move(old));
  return true;
}
template <class T, class... Forms>
bool get_one_of(EarlierForms<Forms...>, int schema, ByteReader& in, T& value) {
  if (schema != newest_schema<T>) return ((--schema == 0 && get_lifted<Forms>(in, value)) || ...);
  get(in, value);
  return true;
}

}  // namespace detail

// Returns false for an unknown schema.
template <class T>
bool get_declared_schema(int schema, ByteReader& in, T& value) {
  static_assert(!Earlier<T>::forgets, "to forget a schema, overload get_schema()");
  return detail::get_one_of(Earlier<T>{}, schema, in, value);
}

// A codec overloads these two for a type whose content selects the schema.
template <class T>
std::uint8_t put_schema(ByteWriter& out, const T& value) {
  return put_declared_schema(out, value);
}
template <class T>
bool get_schema(int schema, ByteReader& in, T& value) {
  return get_declared_schema(schema, in, value);
}

// ---- added fields

inline constexpr std::uint8_t additions_flag = 128;  // in the schema number

void needs_versioned_encoding(const auto&) {}  // see members.hpp

// A command that a release adds declares `static constexpr std::uint16_t since`, as a field does.
template <class T>
constexpr std::uint16_t version_adding() {
  if constexpr (requires { T::since; }) return T::since;
  return 0;
}

template <class T>
std::string writable_additions(const T& value) {
  return AdditionsWriter{writable_version()}.bytes_of(value);
}

// False if some node cannot read the value or one of its added fields yet.
template <class T>
bool is_written_whole(const T& value) {
  if (version_adding<T>() != 0 && version_adding<T>() > writable_version()) return false;
  // A released command declares this if older nodes can decode it, but would misinterpret it.
  if constexpr (requires { value.required_version(); })
    if (value.required_version() > writable_version()) return false;
  if constexpr (newest_addition<T> > 0)
    if (newest_addition<T> > writable_version())
      return writable_additions(value) == AdditionsWriter{version_of_one_alone}.bytes_of(value);
  return true;
}
template <class... Ts>
bool is_written_whole(const std::variant<Ts...>& value) {
  return ((!std::holds_alternative<Ts>(value) || is_written_whole(*std::get_if<Ts>(&value))) &&
          ...);
}

template <class T>
std::uint8_t put_versioned(ByteWriter& out, const T& value) {
  if constexpr (has_added_fields<T>)
    if (const std::string additions = writable_additions(value); !additions.empty())
      return put_schema(out.text(additions), value) | additions_flag;
  return put_schema(out, value);
}

template <class T>
std::optional<CodecError> get_versioned(int schema, std::string_view payload, T& value) {
  ByteReader in{payload};
  const int flag = has_added_fields<T> ? schema & additions_flag : 0;
  [[maybe_unused]] const std::string_view additions = flag ? in.text() : std::string_view{};
  if (!get_schema(schema - flag, in, value)) return CodecError::unknown_schema;
  if (!in.done()) return CodecError::malformed;
  if constexpr (version_adding<T>() != 0) note_decoded(version_adding<T>());
  if constexpr (has_added_fields<T>) {
    if (!flag) return std::nullopt;
    AdditionsReader reader;
    if (const auto error = reader.apply(additions, value)) return error;
    note_decoded(reader.newest_version());
  }
  return std::nullopt;
}

// ---- events and commands

// An event declares `static constexpr bool is_erasable` if it holds personal data, and `is_erasing`
// if it erases those before it in its stream. An erased event reads as a default-constructed one.
template <class T>
constexpr std::uint16_t erasure_flag_of() {
  if constexpr (requires { T::is_erasable; }) return erasable_flag;
  if constexpr (requires { T::is_erasing; }) return erasing_flag;
  return 0;
}

template <class... Ts>
NewRecord write_alternative(std::uint16_t type, const std::variant<Ts...>& value) {
  ByteWriter out;
  out.reserve(usual_encoded_bytes);
  std::uint16_t schema = 0;
  ((schema = std::holds_alternative<Ts>(value)
                 ? put_versioned(out, *std::get_if<Ts>(&value)) | erasure_flag_of<Ts>()
                 : schema),
   ...);
  return {type, schema, out.take()};
}

namespace detail {

template <class Variant, class T>
std::expected<Variant, CodecError> read_into_variant(int schema, std::string_view payload) {
  T value{};
  constexpr int flag = erasure_flag_of<T>();
  if ((schema & flag) != flag) return std::unexpected{CodecError::unknown_schema};
  if (flag != erasable_flag || !payload.empty())
    if (const auto error = get_versioned(schema - flag, payload, value))
      return std::unexpected{*error};
  return std::expected<Variant, CodecError>{std::in_place, std::in_place_type<T>, std::move(value)};
}
template <class... Ts>
constexpr auto readers_of(std::type_identity<std::variant<Ts...>>) {
  return std::array{&read_into_variant<std::variant<Ts...>, Ts>...};
}

}  // namespace detail

template <class Variant>
std::expected<Variant, CodecError> read_alternative(std::size_t index, int schema,
                                                    std::string_view payload) {
  static constexpr auto readers = detail::readers_of(std::type_identity<Variant>{});
  if (index >= readers.size()) return std::unexpected{CodecError::unknown_type};
  return readers[index](schema, payload);
}

// A command's number is its position in the variant, from 1.
template <class Command>
std::string write_versioned_command(const Command& command) {
  const auto record = write_alternative(static_cast<std::uint16_t>(command.index() + 1), command);
  return ByteWriter{}.u16(record.type).u16(record.schema).raw(record.payload).take();
}
template <class Command>
std::expected<Command, CodecError> read_versioned_command(std::string_view bytes) {
  ByteReader in{bytes};
  const std::uint16_t number = in.u16(), schema = in.u16();
  if (!in.ok()) return std::unexpected{CodecError::malformed};
  return read_alternative<Command>(number - 1U, schema, in.rest());
}

// ---- states

template <class State>
std::string write_versioned_state(const State& state) {
  ByteWriter out;
  const std::uint8_t schema = put_versioned(out.reserve(usual_encoded_bytes).u8(0), state);
  std::string bytes = out.take();
  bytes.front() = static_cast<char>(schema);
  return bytes;
}
// For a request that is no command. nullopt: some node cannot read it yet.
template <class Request>
std::optional<std::string> write_versioned_request(Request& request) {
  omit_new_fields(request);
  if (!is_written_whole(request)) return std::nullopt;
  return write_versioned_state(request);
}
template <class State>
std::expected<State, CodecError> read_versioned_state(std::string_view bytes) {
  std::expected<State, CodecError> state{std::in_place};  // the only result, so it is never moved
  if (bytes.empty())
    state = std::unexpected{CodecError::malformed};
  else if (const auto error =
               get_versioned(static_cast<std::uint8_t>(bytes.front()), bytes.substr(1), *state))
    state = std::unexpected{*error};
  return state;
}

}  // namespace usher
