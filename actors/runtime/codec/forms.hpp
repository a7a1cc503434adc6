// How codecs write a value: each type lists its fields once, and that list both writes and reads
// them, so the two cannot differ. The lists in the aggregates' files are the specification of the
// payloads; docs/internals/journal_format.md has the forms of integers and texts.
//
//   static auto fields(As<Ticket::Hold> auto& x) { return std::tie(x.order, x.deadline, x.sold); }
//
// members.hpp derives the list from the struct, and versioned.hpp lets it gain optional fields.
//
// A value has one form only: what decodes, encodes to the same bytes again.
//
// The second schema of an event or a state: what it was goes on as a struct with the old fields in
// the aggregate's codec file, and lifted() makes of it what it is now (the upcaster):
//
//   struct AddedV1 { std::int64_t amount = 0; };  // schema 1
//   static auto fields(As<AddedV1> auto& x) { return std::tie(x.amount); }
//   static Counter::Added lifted(AddedV1 old) { return {old.amount, 0}; }
//   template <>
//   struct Earlier<Counter::Added> : EarlierForms<AddedV1> {};  // what is written now is schema 2
//
// A third one adds AddedV2 behind AddedV1, whose lifted() now gives an AddedV2: each is lifted
// once. Order::PaymentDeclined and Order::State are examples.
//
// While a cluster is upgraded, nodes of the release before read what is written. So a new schema
// waits until all know it, and until then lowered() makes of a value what they read:
//
//   static AddedV1 lowered(const Counter::Added& added) { return {added.amount}; }
//   template <>
//   struct Earlier<Counter::Added> : EarlierForms<AddedV1> {
//     static constexpr std::uint16_t since = N;  // link_version of its release
//   };
#pragma once

#include <array>
#include <atomic>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "actors/runtime/codec/codec.hpp"
#include "base/bytes.hpp"

namespace usher {

inline constexpr std::size_t usual_encoded_bytes = 159;  // of an event or state

// T or const T: one list of fields serves writing and reading.
template <class X, class T>
concept As = std::same_as<std::remove_const_t<X>, T>;

template <class T>
concept Composite = requires(T& value) { fields(value); };

// Persisted enums start at 1 and have no gap; last_of() names the end.
template <class T>
concept PersistedEnum = std::is_enum_v<T> && requires(T value) { last_of(value); };

// ---- values: put() writes, get() reads. A reader that has failed gives zeros; it is asked at
// last.

inline void put(ByteWriter& out, std::int64_t value) { out.i64(value); }
inline void get(ByteReader& in, std::int64_t& value) { value = in.i64(); }

inline void put(ByteWriter& out, std::uint64_t value) { out.varint(value); }
inline void get(ByteReader& in, std::uint64_t& value) { value = in.varint(); }

inline void put(ByteWriter& out, bool value) { out.boolean(value); }
inline void get(ByteReader& in, bool& value) { value = in.boolean(); }

inline void put(ByteWriter& out, const std::string& value) { out.text(value); }
inline void get(ByteReader& in, std::string& value) { value = in.text(); }

template <std::size_t Size>
void put(ByteWriter& out, const std::array<std::uint8_t, Size>& bytes) {
  out.raw({reinterpret_cast<const char*>(bytes.data()), Size});
}
template <std::size_t Size>
void get(ByteReader& in, std::array<std::uint8_t, Size>& bytes) {
  bytes = {};
  if (const std::string_view raw = in.raw(Size); !raw.empty())
    std::memcpy(bytes.data(), raw.data(), Size);
}

template <class Tag>
void put(ByteWriter& out, const Id<Tag>& id) {
  put(out, id.bytes());
}
template <class Tag>
void get(ByteReader& in, Id<Tag>& id) {
  typename Id<Tag>::Bytes bytes{};
  get(in, bytes);
  id = Id<Tag>{bytes};
}

template <PersistedEnum T>
void put(ByteWriter& out, T value) {
  out.u8(static_cast<std::uint8_t>(value));
}
template <PersistedEnum T>
void get(ByteReader& in, T& value) {
  const std::uint8_t number = in.u8();
  if (number == 0 || number > static_cast<std::uint8_t>(last_of(T{}))) return in.fail();
  value = static_cast<T>(number);
}

template <Composite T>
void put(ByteWriter& out, const T& value) {
  std::apply([&](const auto&... field) { (put(out, field), ...); }, fields(value));
}
template <Composite T>
void get(ByteReader& in, T& value) {
  std::apply([&](auto&&... field) { (get(in, field), ...); }, fields(value));
}

template <class T>
void put(ByteWriter& out, const std::optional<T>& value) {
  out.boolean(value.has_value());
  if (value) put(out, *value);
}
template <class T>
void get(ByteReader& in, std::optional<T>& value) {
  if (!in.boolean()) return value.reset();
  T read{};  // not emplace(): Clang rejects it for a nested type with default initializers
  get(in, read);
  value = std::move(read);
}

template <class T>
void put(ByteWriter& out, const std::vector<T>& values) {
  out.varint(values.size());
  for (const T& value : values) put(out, value);
}
// Grows by what is really there: a forged count cannot ask for memory.
template <class T>
void get(ByteReader& in, std::vector<T>& values) {
  const std::uint64_t count = in.varint();
  for (std::uint64_t i = 0; i < count && in.ok(); ++i) get(in, values.emplace_back());
}

// The place of what it is among the alternatives, from 1 on, then that: a new one goes to the end.
template <class... Ts>
void put(ByteWriter& out, const std::variant<Ts...>& value) {
  out.u8(static_cast<std::uint8_t>(value.index() + 1));
  std::visit([&](const auto& each) { put(out, each); }, value);
}
template <class... Ts>
void get(ByteReader& in, std::variant<Ts...>& value) {
  const std::uint8_t place = in.u8();
  std::uint8_t next = 1;
  const auto read_if_it_is = [&]<class T>(std::type_identity<T>) {
    if (place != next++) return false;
    T read{};
    get(in, read);
    value = std::move(read);
    return true;
  };
  if (!(read_if_it_is(std::type_identity<Ts>{}) || ...)) in.fail();
}

template <class T>
std::expected<T, CodecError> read_all(std::string_view bytes) {
  ByteReader in{bytes};
  T value{};
  get(in, value);
  if (!in.done()) return std::unexpected{CodecError::malformed};
  return value;
}

// ---- schemas

inline constexpr std::uint16_t version_of_one_alone = std::numeric_limits<std::uint16_t>::max();
// What all nodes of this one's cluster speak (actors/cluster/membership/founding.hpp), so that each
// of them reads what is written. A node alone writes for itself. One for the process: nodes that
// share it are of one cluster.
inline std::atomic<std::uint16_t> cluster_version{version_of_one_alone};

// The forms that something once had, the one of schema 1 first.
template <class... Forms>
struct EarlierForms;

// In the place of a state's form that is not worth a struct: its snapshots are not read, as the
// events give the state again. No event may be forgotten.
struct Forgotten {};

template <class... Forms>
struct EarlierForms {
  static constexpr std::size_t count = sizeof...(Forms);
  static constexpr bool forgets = (std::same_as<Forms, Forgotten> || ...);
  // From this cluster_version on the newest schema is written, and until then the one before it.
  static constexpr std::uint16_t since = 0;
};

// Specialised for an event or a state that has more than one schema.
template <class T>
struct Earlier : EarlierForms<> {};

// Those before it are read as well.
template <class T>
inline constexpr std::uint8_t newest_schema = 1 + Earlier<T>::count;

// What is written now.
template <class T>
std::uint8_t written_schema() {
  if constexpr (Earlier<T>::since > 0)
    if (cluster_version.load(std::memory_order_relaxed) < Earlier<T>::since)
      return newest_schema<T> - 1;
  return newest_schema<T>;
}
// `schema`: as that function gave it.
template <class T>
void put_as(std::uint8_t schema, ByteWriter& out, const T& value) {
  if constexpr (Earlier<T>::since > 0)
    if (schema != newest_schema<T>) return put(out, lowered(value));
  put(out, value);
}

namespace detail {

// Through all that came in between.
template <class T, class Form>
T lift(Form form) {
  if constexpr (std::same_as<T, Form>)
    return form;
  else
    return lift<T>(lifted(std::move(form)));
}

template <class T, class Form>
std::expected<T, CodecError> read_form(std::string_view payload) {
  if constexpr (std::same_as<Form, Forgotten>)
    return std::unexpected{CodecError::unknown_schema};
  else
    return read_all<Form>(payload).transform([](Form&& form) { return lift<T>(std::move(form)); });
}

template <class T, class... Forms>
std::expected<T, CodecError> read_one_of(EarlierForms<Forms...>, std::uint16_t schema,
                                         std::string_view payload) {
  using Read = std::expected<T, CodecError> (*)(std::string_view);
  constexpr std::array<Read, sizeof...(Forms) + 1> of_schema{read_form<T, Forms>...,
                                                             read_form<T, T>};
  if (schema == 0 || schema > of_schema.size()) return std::unexpected{CodecError::unknown_schema};
  return of_schema[schema - 1](payload);
}

}  // namespace detail

// Of the newest schema, or of an earlier one, lifted.
template <class T>
std::expected<T, CodecError> read_as(std::uint16_t schema, std::string_view payload) {
  return detail::read_one_of<T>(Earlier<T>{}, schema, payload);
}

// ---- events

// Specialised for every event, beside its fields, and for every command, which has a number among
// those of its aggregate. One without does not compile:
//   template <>
//   struct RecordForm<Counter::Added> : RecordNumber<1> {};
template <class E>
struct RecordForm;

template <auto Type>  // a number, or an enumerator
struct RecordNumber {
  static constexpr auto type = Type;
};
template <std::uint16_t Number>
using CommandNumber = RecordNumber<Number>;

template <class... Events>
NewRecord encode_event(const std::variant<Events...>& event) {
  return std::visit(
      []<class E>(const E& e) {
        const std::uint8_t schema = written_schema<E>();
        ByteWriter out;
        put_as(schema, out.reserve(usual_encoded_bytes), e);
        return NewRecord{static_cast<std::uint16_t>(RecordForm<E>::type), schema, out.take()};
      },
      event);
}

template <class Event, class E>
std::expected<Event, CodecError> decode_one(std::uint16_t schema, std::string_view payload) {
  static_assert(!Earlier<E>::forgets);
  return read_as<E>(schema, payload).transform([](E&& e) { return Event{std::move(e)}; });
}

// Tries the alternatives of the variant for the one that has this type.
template <class... Events>
std::expected<std::variant<Events...>, CodecError> decode_any(
    std::type_identity<std::variant<Events...>>, std::uint16_t type, std::uint16_t schema,
    std::string_view payload) {
  using Event = std::variant<Events...>;
  std::expected<Event, CodecError> found = std::unexpected{CodecError::unknown_type};
  const auto try_one = [&]<class E>(std::type_identity<E>) {
    if (type != static_cast<std::uint16_t>(RecordForm<E>::type)) return false;
    found = decode_one<Event, E>(schema, payload);
    return true;
  };
  static_cast<void>((try_one(std::type_identity<Events>{}) || ...));
  return found;
}

// ---- commands: number and schema, two bytes each, then the fields

template <class... Commands>
std::string encode_command_fields(const std::variant<Commands...>& command) {
  const NewRecord form = encode_event(command);
  return ByteWriter{}.u16(form.type).u16(form.schema).raw(form.payload).take();
}

template <class Command>
std::expected<Command, CodecError> decode_command_fields(std::string_view bytes) {
  ByteReader in{bytes};
  const std::uint16_t number = in.u16(), schema = in.u16();
  if (!in.ok()) return std::unexpected{CodecError::malformed};
  return decode_any(std::type_identity<Command>{}, number, schema, in.rest());
}

// ---- states: one byte schema, then the fields. Whoever changes the fields of a state, their order
// or their types gives it a new schema, or an old snapshot is misread.

template <class State>
std::string encode_state_fields(const State& state) {
  const std::uint8_t schema = written_schema<State>();
  ByteWriter out;
  out.reserve(usual_encoded_bytes).u8(schema);
  put_as(schema, out, state);
  return out.take();
}

template <class State>
std::expected<State, CodecError> decode_state_fields(std::string_view bytes) {
  if (bytes.empty()) return std::unexpected{CodecError::malformed};
  return read_as<State>(static_cast<std::uint8_t>(bytes.front()), bytes.substr(1));
}

}  // namespace usher
