// An optional member that was appended to a struct after the struct was first stored or sent:
//
//   AddedField<std::string, 15> subtitle = {};
//
// It is used like a std::optional, and needs no new schema in a codec that is built on
// actors/runtime/codec/versioned.hpp. `Since` is the link_version of the first release that has it.
// `Since` and `Until` are not stored, and are removed once the previous release has the field.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

namespace usher {

// What happens to a command that sets the field while some node cannot read it.
enum class UntilUpgrade : std::uint8_t {
  refused,
  omitted,  // the command runs without the field
};

template <class T, std::uint16_t Since = 0, UntilUpgrade Until = UntilUpgrade::refused>
struct AddedField : std::optional<T> {
  using std::optional<T>::optional;
  AddedField() = default;
  AddedField(std::optional<T> other) : std::optional<T>{std::move(other)} {}

  [[nodiscard]] const std::optional<T>& as_optional() const { return *this; }
};

// Without these, std::optional takes an AddedField for a value, and two empty ones differ.
template <class T, std::uint16_t Since, UntilUpgrade Until>
bool operator==(const AddedField<T, Since, Until>& a, const AddedField<T, Since, Until>& b) {
  return a.as_optional() == b.as_optional();
}
template <class T, std::uint16_t Since, UntilUpgrade Until>
bool operator==(const AddedField<T, Since, Until>& a, const std::optional<T>& b) {
  return a.as_optional() == b;
}
template <class T, std::uint16_t Since, UntilUpgrade Until>
bool operator==(const std::optional<T>& a, const AddedField<T, Since, Until>& b) {
  return a == b.as_optional();
}
template <class T, std::uint16_t Since, UntilUpgrade Until>
bool operator!=(const AddedField<T, Since, Until>& a, const AddedField<T, Since, Until>& b) {
  return a.as_optional() != b.as_optional();
}
template <class T, std::uint16_t Since, UntilUpgrade Until>
bool operator!=(const AddedField<T, Since, Until>& a, const std::optional<T>& b) {
  return a.as_optional() != b;
}
template <class T, std::uint16_t Since, UntilUpgrade Until>
bool operator!=(const std::optional<T>& a, const AddedField<T, Since, Until>& b) {
  return a != b.as_optional();
}

template <class T>
inline constexpr bool is_added_field = false;
template <class T, std::uint16_t Since, UntilUpgrade Until>
inline constexpr bool is_added_field<AddedField<T, Since, Until>> = true;

}  // namespace usher
