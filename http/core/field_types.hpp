// The types of a form's fields (form.hpp). Each holds its limits. read() checks a field and sets
// the value, and shape() describes the field. An absent field leaves the value as it is.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "http/core/form.hpp"

namespace usher::http::as {

enum Need {
  required,
  optional,  // it may be absent
  nullable,  // it may also be null
};

// For a row with a reader of its own.
[[nodiscard]] std::function<FieldShape()> described(FieldShape::Type type,
                                                    std::optional<std::uint64_t> min = {},
                                                    std::optional<std::uint64_t> max = {},
                                                    const AnyForm* item = nullptr);

// Any value, as JavaScript turns it into text. It never fails: tokens and codes are checked where
// they are used.
struct Text {
  using Value = std::string;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

// One line of at most `max` characters, trimmed and in normal form.
struct Line {
  using Value = std::string;
  std::size_t max;
  Need need = required;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

struct Lines {
  using Value = std::string;
  std::size_t max;
  Need need = required;
  std::size_t lines_max = SIZE_MAX;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

// An address to which mail can be sent.
struct Email {
  using Value = std::string;
  Need need = required;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

// Of a category or an extra, in the form that a seat file gives it.
struct Name {
  using Value = std::string;
  Need need = required;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

struct Flag {
  using Value = bool;
  Need need = optional;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

// As a number or as text. nullopt if it is blank.
struct Whole {
  using Value = std::optional<std::uint64_t>;
  std::uint64_t min;
  std::uint64_t max;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

// Zero if it is blank. Unlike a price, it may be less than the gateway can charge.
struct Amount {
  using Value = Money;
  bool is_total = false;  // it may be more than the largest price
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

// What the gateway can charge. An optional one may be blank or zero.
struct Price {
  using Value = Money;
  Need need = required;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

// A percentage, in the units of SalesTax::rate. nullopt if it is blank.
struct TaxRate {
  using Value = std::optional<std::uint64_t>;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const;
};

// A local time in this zone, or nullopt if it is blank.
void read_local_time(const FormField& field, std::string_view zone, std::optional<TimeMs>& time);

template <class AnId>
[[nodiscard]] std::optional<AnId> parse_id(const JsonValue& value) {
  return value.is_string() ? AnId::parse(value.text()) : std::nullopt;
}

// nullopt if it is blank.
template <class AnId>
struct Id {
  using Value = std::optional<AnId>;
  Need need = optional;

  void read(const FormField& field, Value& id) const {
    if (field.is_given()) id = parse_id<AnId>(field);
    if (!field.is_blank() && !id) field.refuse(phrase("must be an id of 24 hexadecimal digits"));
    if (field.is_blank() && need == required) field.refuse(phrase("is required"));
  }
  [[nodiscard]] FieldShape shape() const { return {.type = FieldShape::Type::text}; }
};

// An ID with the same error for every wrong value, as the course's routes have it.
template <class AnId>
struct CourseId {
  using Value = AnId;
  Phrase error;
  ErrorCode code;

  void read(const FormField& field, Value& value) const {
    const auto id = parse_id<AnId>(field);
    if (!id) return field.report(code, error);
    value = *id;
  }
  [[nodiscard]] FieldShape shape() const { return {.type = FieldShape::Type::text}; }
};

// One of these words. A nullable one may also be "".
template <class T>
struct Choice {
  using Value = std::optional<T>;
  std::vector<std::pair<std::string_view, T>> words;
  Phrase cause;
  Need need = required;

  template <class Target>
  void read(const FormField& field, Target& value) const {
    for (const auto& [word, meaning] : words)
      if (field.plain_text() == word) {
        value = meaning;
        return;
      }
    const bool may_be_so =
        need == nullable ? field.is_blank() : need == optional && !field.is_given();
    if (!may_be_so) field.refuse(cause);
  }
  [[nodiscard]] FieldShape shape() const {
    FieldShape shape{.type = FieldShape::Type::text};
    for (const auto& [word, meaning] : words) shape.choices.emplace_back(word);
    return shape;
  }
};

// One of these values, by its name_of().
template <class T>
[[nodiscard]] Choice<T> named(std::initializer_list<T> values, Phrase cause, Need need = required) {
  Choice<T> choice{{}, std::move(cause), need};
  for (const T value : values) choice.words.emplace_back(name_of(value), value);
  return choice;
}

// The items of a list, for a function that reads them. There are none if the list is wrong.
struct List {
  using Value = std::vector<FormField>;
  std::size_t min;
  std::size_t max;
  Phrase cause;
  Need need = required;
  const AnyForm* item = nullptr;  // if they are objects
  // Returns whether the field is a list of the right length.
  bool read(const FormField& field, Value& items) const;
  [[nodiscard]] FieldShape shape() const;
};

enum class Duplicates { refused, allowed };

// A list of simple values. One wrong item gives the list's error.
template <class T>
struct Values {
  using Value = std::vector<T>;
  List list;
  std::optional<T> (*parse)(const JsonValue&);
  Duplicates duplicates = Duplicates::refused;

  void read(const FormField& field, Value& values) const {
    List::Value items;
    if (!list.read(field, items)) return;
    Value found;
    for (const FormField& item : items) {
      auto value = parse(item);
      if (!value || (duplicates == Duplicates::refused && std::ranges::contains(found, *value)))
        return field.refuse(list.cause);
      found.push_back(*std::move(value));
    }
    values = std::move(found);
  }
  [[nodiscard]] FieldShape shape() const { return list.shape(); }
};

// The items of a list of at most `max` objects. There are none if it is absent, null or wrong.
[[nodiscard]] std::vector<FormField> objects_in(const FormField& field, std::size_t max);

// The items of a list of objects that `item` describes. It may be null, unless it is required.
struct Objects {
  using Value = std::vector<FormField>;
  const AnyForm& item;
  std::size_t max;
  Need need = optional;
  void read(const FormField& field, Value& items) const;
  [[nodiscard]] FieldShape shape() const;
};

// The same, with each item read by its form.
template <class T>
struct Records {
  using Value = std::vector<T>;
  const Form<T>& item;
  std::size_t max;
  Need need = optional;

  void read(const FormField& field, Value& values) const {
    Objects::Value items;
    Objects{item, max, need}.read(field, items);
    for (const FormField& each : items) item.read(each, values.emplace_back());
  }
  [[nodiscard]] FieldShape shape() const { return Objects{item, max, need}.shape(); }
};

}  // namespace usher::http::as
