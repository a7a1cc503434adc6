// Slips in what an application says of its bytes. Each would compile and run, and would show only
// when the records are read again; so plain_codec.hpp and open_data() ask the compiler.
#pragma once

#include <cstddef>
#include <cstdlib>
#include <initializer_list>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

#include "actors/runtime/codec/forms.hpp"

namespace usher {

constexpr bool all_differ(std::initializer_list<int> values) {
  for (const int* a = values.begin(); a != values.end(); ++a)
    for (const int* b = a + 1; b != values.end(); ++b)
      if (*a == *b) return false;
  return true;
}

namespace detail {

template <class Owner>
struct AnythingBut {
  template <class T>
    requires(!std::same_as<T, Owner>)
  operator T() const {
    std::abort();  // never called, but Clang needs a body if T is in an anonymous namespace
  }
};

// As many as its braces take.
template <class T, class... Members>
constexpr std::size_t count_members() {
  if constexpr (requires { T{Members{}..., AnythingBut<T>{}}; })
    return count_members<T, Members..., AnythingBut<T>>();
  else
    return sizeof...(Members);
}

}  // namespace detail

// A member that is not in the list of fields is forgotten.
template <class T>
inline constexpr bool lists_all_members =
    std::tuple_size_v<decltype(fields(std::declval<T&>()))> >= detail::count_members<T>();

// Of events or commands: a number that was copied with its line makes one of them the other.
template <class Variant>
struct Slips;
template <class... Ts>
struct Slips<std::variant<Ts...>> {
  static constexpr bool numbers = !all_differ({static_cast<int>(RecordForm<Ts>::type)...});
  static constexpr bool fields = !(lists_all_members<Ts> && ...);
};

}  // namespace usher
