// Reads an uploaded JSON file in bounded memory, and knows the line of each array and object.
#pragma once

#include <cstddef>
#include <expected>
#include <functional>
#include <nlohmann/json.hpp>
#include <span>
#include <string>
#include <string_view>

#include "base/phrase.hpp"
#include "http/front/json_value.hpp"
#include "http/shows/imports/text_cursor.hpp"

namespace usher::http {

// A value and its place in the file.
struct JsonNode {
  static constexpr std::size_t depth_max = 32;
  static constexpr std::size_t kept_max = 100'000;            // nodes at one time
  static constexpr std::size_t kept_bytes_max = 1024 * 1024;  // of their keys and texts
  // A longer key, string or number is cut and ends with an ellipsis. No field allows this length.
  static constexpr std::size_t text_bytes_max = 64 * 1024;

  std::string key;  // in its object
  std::size_t line = 0;
  JsonTree tree;

  [[nodiscard]] JsonValue value() const { return JsonValue{tree}; }
  [[nodiscard]] std::string_view text_of(std::string_view name) const {
    return value()[name].plain_text();
  }
};

// Sees each complete array and object, as the last of the path from the root. It returns whether
// the node stays in the tree, or an error that ends the parse.
using JsonFilter = std::function<std::expected<bool, Phrase>(std::span<const JsonNode> path)>;

// Members whose key is not in `keys` are checked for their syntax only, and take no memory.
[[nodiscard]] std::expected<JsonNode, Phrase> parse_json_tree(
    TextCursor& text, std::span<const std::string_view> keys, const JsonFilter& filter);

}  // namespace usher::http
