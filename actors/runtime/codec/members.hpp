// Gives put() and get() to every plain struct: its members are written in the order of their
// declaration. A type's own put() and get(), or its fields() (forms.hpp), take precedence.
//
// With this header, a fields() must account for every member, at any depth:
//
//   auto fields(As<Search> auto& x) { return std::tie(x.text, x.sort); }
//   auto unlisted(As<Search> auto& x) { return std::tie(x.may_be_stale); }
//
// Every unit must encode a type in the same way. If other units see a struct but not its fields(),
// declare `using HasOwnFormat = void;` in it, so that encoding it there does not compile.
#pragma once

#include <cstddef>
#include <tuple>
#include <type_traits>
#include <utility>

#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/codec/slips.hpp"
#include "actors/runtime/model/added_field.hpp"

namespace usher {

template <class T>
concept PlainStruct =
    std::is_class_v<T> && std::is_aggregate_v<T> && !requires { std::tuple_size<T>::value; };

namespace detail {

template <std::size_t Count>
struct MemberBinder;  // a struct with more members needs another line below

template <>
struct MemberBinder<0> {
  static auto call(auto&, auto& visit) { return visit(); }
};

// C++23 has no structured binding of variable length.
#define USHER_MEMBER_BINDER(count, ...)          \
  template <>                                    \
  struct MemberBinder<count> {                   \
    static auto call(auto& value, auto& visit) { \
      auto& [__VA_ARGS__] = value;               \
      return visit(__VA_ARGS__);                 \
    }                                            \
  }
USHER_MEMBER_BINDER(1, a);
USHER_MEMBER_BINDER(2, a, b);
USHER_MEMBER_BINDER(3, a, b, c);
USHER_MEMBER_BINDER(4, a, b, c, d);
USHER_MEMBER_BINDER(5, a, b, c, d, e);
USHER_MEMBER_BINDER(6, a, b, c, d, e, f);
USHER_MEMBER_BINDER(7, a, b, c, d, e, f, g);
USHER_MEMBER_BINDER(8, a, b, c, d, e, f, g, h);
USHER_MEMBER_BINDER(9, a, b, c, d, e, f, g, h, i);
USHER_MEMBER_BINDER(10, a, b, c, d, e, f, g, h, i, j);
USHER_MEMBER_BINDER(11, a, b, c, d, e, f, g, h, i, j, k);
USHER_MEMBER_BINDER(12, a, b, c, d, e, f, g, h, i, j, k, l);
USHER_MEMBER_BINDER(13, a, b, c, d, e, f, g, h, i, j, k, l, m);
USHER_MEMBER_BINDER(14, a, b, c, d, e, f, g, h, i, j, k, l, m, n);
USHER_MEMBER_BINDER(15, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o);
USHER_MEMBER_BINDER(16, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p);
USHER_MEMBER_BINDER(17, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q);
USHER_MEMBER_BINDER(18, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r);
USHER_MEMBER_BINDER(19, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s);
USHER_MEMBER_BINDER(20, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t);
USHER_MEMBER_BINDER(21, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u);
USHER_MEMBER_BINDER(22, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v);
USHER_MEMBER_BINDER(23, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w);
USHER_MEMBER_BINDER(24, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x);
USHER_MEMBER_BINDER(25, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y);
USHER_MEMBER_BINDER(26, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y,
                    z);
USHER_MEMBER_BINDER(27, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y,
                    z, aa);
#undef USHER_MEMBER_BINDER

template <class... Members>
struct MemberTypes {
  static constexpr std::size_t fixed_count = (0U + ... + (is_added_field<Members> ? 0U : 1U));
};
struct CollectTypes {
  template <class... Members>
  MemberTypes<Members...> operator()(const Members&...) const {
    return {};
  }
};

}  // namespace detail

// Calls `visit` once, with all members as its arguments.
template <class T, class Visit>
auto visit_members(T& value, Visit visit) {
  return detail::MemberBinder<detail::count_members<std::remove_const_t<T>>()>::call(value, visit);
}

template <class T>
using MemberTypesOf = decltype(visit_members(std::declval<T&>(), detail::CollectTypes{}));

template <class T>
concept EncodedByMembers =
    PlainStruct<T> && !Composite<T> && !requires { typename T::HasOwnFormat; };

struct PutEach {
  ByteWriter& out;
  void operator()(const auto&... values) const { (put(out, values), ...); }
};
struct GetEach {
  ByteReader& in;
  void operator()(auto&... values) const { (get(in, values), ...); }
};

template <EncodedByMembers T>
void put(ByteWriter& out, const T& value) {
  visit_members(value, PutEach{out});
}
template <EncodedByMembers T>
void get(ByteReader& in, T& value) {
  visit_members(value, GetEach{in});
}

// An added field takes no bytes in its struct. A query would lose it, so this compiles only
// together with versioned.hpp: send such a value with encode_state().
template <class T, std::uint16_t Since, UntilUpgrade Until>
void put(ByteWriter&, const AddedField<T, Since, Until>& field) {
  needs_versioned_encoding(field);
}
template <class T, std::uint16_t Since, UntilUpgrade Until>
void get(ByteReader&, AddedField<T, Since, Until>&) {}

// ---- lists

template <Composite T>
constexpr bool accounts_for_all_members() {
  std::size_t count = std::tuple_size_v<decltype(fields(std::declval<T&>()))>;
  if constexpr (requires(T& value) { unlisted(value); })
    count += std::tuple_size_v<decltype(unlisted(std::declval<T&>()))>;
  return count == MemberTypesOf<T>::fixed_count;
}

template <class T>
concept IncompletelyListed = Composite<T> && PlainStruct<T> && !accounts_for_all_members<T>();

template <IncompletelyListed T>
void put(ByteWriter&, const T&) = delete;  // name each member in fields() or unlisted()
template <IncompletelyListed T>
void get(ByteReader&, T&) = delete;  // name each member in fields() or unlisted()

// ---- the earlier schema of a struct that has only grown at its end

template <class T, std::size_t Count>
struct FirstMembers {
  T value;
};

template <class T>
void put_first(std::size_t count, ByteWriter& out, const T& value) {
  visit_members(value, [&](const auto&... member) {
    static_cast<void>(((count-- > 0 && (put(out, member), true)) && ...));
  });
}
template <class T>
void get_first(std::size_t count, ByteReader& in, T& value) {
  visit_members(value, [&](auto&... member) {
    static_cast<void>(((count-- > 0 && (get(in, member), true)) && ...));
  });
}
template <class T, std::size_t Count>
void put(ByteWriter& out, const FirstMembers<T, Count>& old) {
  put_first(Count, out, old.value);
}
template <class T, std::size_t Count>
void get(ByteReader& in, FirstMembers<T, Count>& old) {
  get_first(Count, in, old.value);
}
template <class T, std::size_t Count>
T lifted(FirstMembers<T, Count>&& old) {
  return std::move(old.value);
}

}  // namespace usher
