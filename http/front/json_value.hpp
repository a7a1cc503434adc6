// Parsed JSON. Numbers keep their text, because money must not pass through floating point.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace usher::http {

// A view into a JsonDocument, which must outlive it. The default is an empty object.
struct JsonValue {
  enum class Kind : std::uint8_t { null, boolean, number, string, array, object };

  Kind kind = Kind::object;
  std::string_view key = {};     // in its object
  std::string_view text = {};    // of a string, a number or a boolean
  std::string_view packed = {};  // the children of an array or an object

  [[nodiscard]] bool is_null() const { return kind == Kind::null; }
  [[nodiscard]] bool is_boolean() const { return kind == Kind::boolean; }
  [[nodiscard]] bool is_number() const { return kind == Kind::number; }
  [[nodiscard]] bool is_string() const { return kind == Kind::string; }
  [[nodiscard]] bool is_array() const { return kind == Kind::array; }
  [[nodiscard]] bool is_object() const { return kind == Kind::object; }

  // nullopt unless it is a number that fits the type. An unsigned one has only digits.
  [[nodiscard]] std::optional<double> as_double() const;
  [[nodiscard]] std::optional<std::uint64_t> as_unsigned() const;

  // The elements of an array or the members of an object, in the order in which they were written.
  [[nodiscard]] std::vector<JsonValue> children() const;

  // Of several members with one name the last counts, as in JavaScript.
  [[nodiscard]] std::optional<JsonValue> find(std::string_view name) const;
  [[nodiscard]] bool contains(std::string_view name) const { return find(name).has_value(); }
  // The text of a member that is a string or a number; otherwise empty.
  [[nodiscard]] std::string_view text_of(std::string_view name) const;
  // The elements of a member that is an array; otherwise none.
  [[nodiscard]] std::vector<JsonValue> list_of(std::string_view name) const;
  // A member as JavaScript turns it into text. It is empty if the member is absent, null or [], and
  // nullopt for any other array or an object.
  [[nodiscard]] std::optional<std::string> as_text(std::string_view name) const;
};

// All values are packed into one string, which is at most five times as long as their JSON. A tree
// of objects would let a request that waits hold fifty times its size.
class JsonDocument {
 public:
  void reserve(std::size_t bytes) { bytes_.reserve(bytes); }
  void add(JsonValue::Kind kind, std::string_view key, std::string_view text);
  // What is added between these two calls belongs to the array or object.
  void open(JsonValue::Kind kind, std::string_view key);
  void close();
  [[nodiscard]] std::size_t depth() const { return open_.size(); }

  // An empty object if nothing was added.
  [[nodiscard]] JsonValue root() const;

 private:
  std::string bytes_;
  std::vector<std::size_t> open_;  // where the children of each open value begin
};

// What JavaScript's String(number) prints: the shortest digits that mean the same double, without
// an exponent between 1e-6 and 1e21.
[[nodiscard]] std::string number_as_javascript(const std::string& written);

}  // namespace usher::http
