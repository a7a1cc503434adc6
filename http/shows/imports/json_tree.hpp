// An uploaded JSON file with line numbers, in bounded memory. Numbers keep their text, because
// money must not pass through floating point.
#pragma once

#include <cstddef>
#include <expected>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/phrase.hpp"
#include "http/shows/imports/text_cursor.hpp"

namespace usher::http {

struct JsonNode {
  static constexpr std::size_t depth_max = 32;
  static constexpr std::size_t kept_max = 100'000;            // nodes at one time
  static constexpr std::size_t kept_bytes_max = 1024 * 1024;  // of their keys and texts
  // A longer key, string or number is cut and ends with an ellipsis. No field allows this length.
  static constexpr std::size_t text_bytes_max = 64 * 1024;

  enum class Kind { null, boolean, number, string, array, object };
  Kind kind = Kind::null;
  std::string key;  // in its object
  std::string text;
  std::size_t line = 0;
  std::vector<JsonNode> children;

  // Null if there is no such member.
  [[nodiscard]] const JsonNode* find(std::string_view name) const;
  // Of a member that is a string or a number; otherwise empty.
  [[nodiscard]] std::string_view text_of(std::string_view name) const;
};

// Sees each complete array and object, as the last of the path from the root. It returns whether
// the node stays in the tree, or an error that ends the parse.
using JsonFilter = std::function<std::expected<bool, Phrase>(std::span<const JsonNode> path)>;

// Members whose key is not in `keys` are checked for their syntax only, and take no memory.
[[nodiscard]] std::expected<JsonNode, Phrase> parse_json_tree(
    TextCursor& text, std::span<const std::string_view> keys, const JsonFilter& filter);

}  // namespace usher::http
