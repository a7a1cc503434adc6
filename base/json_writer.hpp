// JSON as text, written once and in order: quotes, commas and escapes stand here and nowhere else.
// It appends to a string, because a list of a thousand rows builds no tree of values.
#pragma once

#include <algorithm>
#include <charconv>
#include <cmath>
#include <concepts>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "base/hex.hpp"
#include "base/ids.hpp"

namespace usher {

class JsonWriter {
 public:
  // `out` outlives this; what it holds already stays in front.
  explicit JsonWriter(std::string& out) : out_(out) {}

  JsonWriter& begin_object() { return open('{'); }
  JsonWriter& end_object() { return close('}'); }
  JsonWriter& begin_array() { return open('['); }
  JsonWriter& end_array() { return close(']'); }

  // Our own names: none holds anything to escape.
  [[gnu::noinline]] JsonWriter& key(std::string_view name) {
    quote(extend(name.size() + 3), name)[0] = ':';
    needs_comma_ = false;
    return *this;
  }
  // Somebody else's.
  JsonWriter& key_of_text(std::string_view name) {
    text(name);
    out_ += ':';
    needs_comma_ = false;
    return *this;
  }

  // UTF-8; only what JSON demands is escaped.
  [[gnu::noinline]] JsonWriter& text(std::string_view text) {
    if (std::ranges::none_of(text, [](char c) { return needs_escape(c); })) {
      quote(extend(text.size() + 2), text);
      return *this;
    }
    *extend(1) = '"';
    append_escaped(text);
    out_ += '"';
    return *this;
  }
  // What is JSON already.
  [[gnu::noinline]] JsonWriter& raw(std::string_view json) {
    json.copy(extend(json.size()), json.size());
    return *this;
  }
  JsonWriter& null() { return raw("null"); }

  // text, bool, an integer, a double (null when it is not finite), or an optional of them (null).
  template <class V>
  JsonWriter& value(const V& value) {
    if constexpr (std::is_same_v<V, bool>) {
      return raw(value ? "true" : "false");
    } else if constexpr (std::is_arithmetic_v<V>) {
      return number(value);
    } else if constexpr (std::is_convertible_v<const V&, std::string_view>) {
      return text(value);
    } else {
      return value ? this->value(*value) : null();
    }
  }
  template <class Tag>
  JsonWriter& value(const Id<Tag>& id) {
    return hex(id.bytes());
  }
  template <class V>
  JsonWriter& field(std::string_view name, const V& of_it) {
    return key(name).value(of_it);
  }

  // "[a,b]" of what `write_one(writer, row)` writes.
  template <class Rows, class WriteOne>
  JsonWriter& array(const Rows& rows, WriteOne write_one) {
    begin_array();
    for (const auto& row : rows) write_one(*this, row);
    return end_array();
  }

 private:
  static bool needs_escape(char c) {
    return static_cast<unsigned char>(c) < 0x20 || c == '"' || c == '\\';
  }
  // Returns the end of what it has written.
  static char* quote(char* to, std::string_view text) {
    to[0] = '"';
    to[text.copy(to + 1, text.size()) + 1] = '"';
    return to + text.size() + 2;
  }
  // Appends a comma if one is due, and then `size` bytes for the caller to fill.
  [[gnu::always_inline]] char* extend(std::size_t size) {
    const std::size_t begin = out_.size();
    const std::size_t commas = std::exchange(needs_comma_, true) ? 1 : 0;
    out_.resize_and_overwrite(begin + commas + size, [](char*, std::size_t all) { return all; });
    out_[begin] = commas == 1 ? ',' : '\0';
    return out_.data() + begin + commas;
  }

  [[gnu::noinline]] JsonWriter& hex(std::span<const std::uint8_t> bytes) {
    char* const to = extend(2 * bytes.size() + 2);
    *to = *write_hex(to + 1, bytes) = '"';
    return *this;
  }
  [[gnu::noinline]] JsonWriter& open(char bracket) {
    *extend(1) = bracket;
    needs_comma_ = false;
    return *this;
  }
  JsonWriter& close(char bracket) {
    out_ += bracket;
    needs_comma_ = true;
    return *this;
  }

  template <class Number>
  JsonWriter& number(Number value) {
    if constexpr (std::is_floating_point_v<Number>)
      if (!std::isfinite(value)) return null();
    char digits[32];
    const auto end = std::to_chars(digits, digits + sizeof digits, value);
    return raw({digits, static_cast<std::size_t>(end.ptr - digits)});
  }

  void append_escaped(std::string_view text) {
    std::size_t plain = 0;  // where what needs no escape began
    for (std::size_t i = 0; i < text.size(); ++i) {
      const auto byte = static_cast<unsigned char>(text[i]);
      if (!needs_escape(text[i])) continue;
      out_.append(text, plain, i - plain);
      plain = i + 1;
      if (byte >= 0x20) {
        out_ += '\\';
        out_ += text[i];
      } else {
        out_ += "\\u00";
        append_hex(out_, byte);
      }
    }
    out_.append(text, plain);
  }

  std::string& out_;
  bool needs_comma_ = false;
};

// The JSON of whatever `write(writer)` writes.
template <class Write>
[[nodiscard]] std::string json_of(Write write) {
  constexpr std::size_t usual_bytes = 1279;
  std::string out;
  out.reserve(usual_bytes);
  JsonWriter writer{out};
  write(writer);
  return out;
}

}  // namespace usher
