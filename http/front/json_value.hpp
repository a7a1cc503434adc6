// A view of parsed JSON. Numbers keep their text, because money must not pass through floating
// point.
#pragma once

#include <cstddef>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace usher::http {

// A number is stored as a binary value that holds its text.
using JsonTree = nlohmann::ordered_json;
[[nodiscard]] JsonTree json_number(std::string_view text);

// The tree must outlive its views. The default is an absent value, which is of no kind.
class JsonValue {
 public:
  JsonValue() = default;
  explicit JsonValue(const JsonTree& node) : node_(&node) {}

  [[nodiscard]] bool is_given() const { return node_ != nullptr; }
  [[nodiscard]] bool is_null() const;
  [[nodiscard]] bool is_boolean() const;
  [[nodiscard]] bool is_number() const;
  [[nodiscard]] bool is_string() const;
  [[nodiscard]] bool is_array() const;
  [[nodiscard]] bool is_object() const;
  // Absent, null or "".
  [[nodiscard]] bool is_blank() const;

  // Of a string, a number or a boolean; otherwise empty.
  [[nodiscard]] std::string_view text() const;
  // Of a string or a number; otherwise empty.
  [[nodiscard]] std::string_view plain_text() const { return is_boolean() ? "" : text(); }
  // As JavaScript turns it into text. It is empty if the value is absent, null or [], and nullopt
  // for any other array or an object.
  [[nodiscard]] std::optional<std::string> as_text() const;
  // nullopt unless it is a number that fits the type. An unsigned one has only digits.
  [[nodiscard]] std::optional<double> as_double() const;
  [[nodiscard]] std::optional<std::uint64_t> as_unsigned() const;

  // Of an array or an object; otherwise 0.
  [[nodiscard]] std::size_t size() const;
  // Of an array; otherwise none.
  [[nodiscard]] std::vector<JsonValue> items() const;
  // Of an object, in the order in which they were written; otherwise none.
  [[nodiscard]] std::vector<std::string_view> names() const;
  [[nodiscard]] JsonValue operator[](std::string_view name) const;

 private:
  const JsonTree* node_ = nullptr;
};

}  // namespace usher::http
