// The type of the table in numbers.hpp, and look-ups in it. Its aggregates may be incomplete types.
#pragma once

#include <array>
#include <cstdint>
#include <type_traits>

#include "actors/runtime/codec/codec.hpp"

namespace usher {

template <class A, class K, char Letter, auto... Types>
struct StreamRow {
  using Aggregate = A;
  using Key = K;
  static constexpr char letter = Letter;
  static constexpr std::array<std::uint16_t, sizeof...(Types)> record_types{
      static_cast<std::uint16_t>(Types)...};
};

namespace detail {

template <template <class> class Column, class T, class Row, class = void>
inline constexpr bool row_accepts = false;
template <template <class> class Column, class T, class Row>
inline constexpr bool row_accepts<Column, T, Row, std::void_t<Column<Row>>> =
    std::is_convertible_v<T, Column<Row>>;

template <template <class> class Column, class T, class... Rows>
struct FindRow {};
template <template <class> class Column, class T, class Row, class... Rows>
struct FindRow<Column, T, Row, Rows...>
    : std::conditional_t<row_accepts<Column, T, Row>, std::type_identity<Row>,
                         FindRow<Column, T, Rows...>> {};

}  // namespace detail

template <class... Rows>
class StreamTable {
  template <class Row>
  using AggregateColumn = std::type_identity<typename Row::Aggregate>;
  template <class Row>
  using KeyColumn = std::type_identity<typename Row::Key>;
  template <class Row>
  using EventColumn = typename Row::Aggregate::Event;
  template <class Row>
  using StateColumn = typename Row::Aggregate::State;
  template <class Row>
  using CommandColumn = typename Row::Aggregate::Command;
  template <template <class> class Column, class T>
  using Find = typename detail::FindRow<Column, T, Rows...>::type;

  static constexpr int uses_of(std::uint16_t type) {
    const auto uses_in = [type](const auto& types) {
      int uses = 0;
      for (const std::uint16_t each : types) uses += each == type;
      return uses;
    };
    return (uses_in(Rows::record_types) + ...);
  }
  template <char Letter>
  static constexpr int uses_of_letter = (0 + ... + (Rows::letter == Letter));

 public:
  // Each of these is a substitution failure for a type that is not in the table.
  template <class A>
  using RowOf = Find<AggregateColumn, std::type_identity<A>>;
  template <class Key>
  using RowOfKey = Find<KeyColumn, std::type_identity<Key>>;
  template <class Event>
  using OwnerOfEvent = typename Find<EventColumn, Event>::Aggregate;
  template <class State>
  using OwnerOfState = typename Find<StateColumn, State>::Aggregate;
  template <class Command>
  using OwnerOfCommand = typename Find<CommandColumn, Command>::Aggregate;

  static constexpr bool has_unique_letters() {
    return uses_of_letter<stream_kind<RequestKey>> == 0 &&
           ((uses_of_letter<Rows::letter> == 1) && ...);
  }
  static constexpr bool has_unique_record_types() {
    const auto are_free = [](const auto& types) {
      constexpr std::uint16_t runtime_types_from = 60'000;
      for (const std::uint16_t type : types)
        if (uses_of(type) > 1 || type >= runtime_types_from ||
            RuntimeRecord{type} == RuntimeRecord::request_key_claimed)
          return false;
      return true;
    };
    return (are_free(Rows::record_types) && ...);
  }
};

}  // namespace usher
