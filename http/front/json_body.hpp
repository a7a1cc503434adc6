// The parser of JSON request bodies. It reads a body in one pass, and keeps only the fields that
// its shape names. So the memory of a request that waits does not depend on what else was sent.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "http/front/errors.hpp"
#include "http/front/json_value.hpp"
#include "http/front/message.hpp"

namespace usher::http {

// What the parser and the API's description know about a body or one of its fields.
struct FieldShape {
  enum class Type : std::uint8_t { any, text, number, flag, list, object };

  std::string name = {};
  Type type = Type::any;
  // The length of a text, the value of a number, or the items of a list. Of a list that is too
  // long, the parser keeps one item more than `max`.
  std::optional<std::uint64_t> min = {};
  std::optional<std::uint64_t> max = {};
  std::vector<std::string> choices = {};  // empty: any value
  std::vector<FieldShape> fields = {};    // of an object, or of the objects in a list
  std::size_t members_max = 0;            // of an object without `fields`, which takes any names
  bool is_extra = false;                  // tolerated, but not a field of the request
  bool is_strict = false;                 // of a body: other fields are never ignored

  [[nodiscard]] const FieldShape* find(std::string_view field) const;
};

// A body whose fields have these names and hold one value each.
[[nodiscard]] FieldShape shape_of_names(std::initializer_list<std::string_view> names);

// Of several members with one name the last counts, as in JavaScript.
struct JsonDocument {
  static constexpr std::size_t unknown_max = 10;

  // A member that the shape does not have.
  struct Unknown {
    std::string prefix;  // such as "items[0]."
    std::string name;
    const FieldShape* object = nullptr;  // within the shape that was given to the parser
  };

  std::shared_ptr<const JsonTree> tree = {};
  std::vector<Unknown> unknown = {};  // the first ones

  // An empty object if there is no tree.
  [[nodiscard]] JsonValue root() const;
  [[nodiscard]] JsonValue operator[](std::string_view name) const { return root()[name]; }
};

struct BodyError {
  int status = 400;  // or 415
  Complaint complaint;
};
[[nodiscard]] Response problem(const BodyError& error);

struct BodyRules {
  std::size_t depth_max = 32;
  // False: a body that is not application/json counts as {}, and its Content-Encoding is not
  // looked at: what some clients rely on.
  bool json_only = true;
  std::size_t keys_max = SIZE_MAX;  // of all its objects together
  // Without json_only: a body of another type is read as JSON instead of counting as {}.
  bool reads_any_type = false;
};

// False if the body counts as {}, as an empty one does. 415: not JSON, compressed, or in another
// charset than UTF-8.
[[nodiscard]] std::expected<bool, BodyError> has_json(const Request& request,
                                                      const BodyRules& rules);

// 400: malformed, not UTF-8, too deep, neither an object nor an array.
[[nodiscard]] std::expected<JsonDocument, BodyError> parse_json(std::string_view text,
                                                                const FieldShape& shape,
                                                                const BodyRules& rules = {});

// Both of these.
[[nodiscard]] std::expected<JsonDocument, BodyError> parse_body(const Request& request,
                                                                const FieldShape& shape,
                                                                const BodyRules& rules = {});

}  // namespace usher::http
