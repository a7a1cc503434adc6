#include "http/front/json_value.hpp"

#include <array>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <cstring>

namespace usher::http {
namespace packed_json {
namespace {

// A value is its kind, its key, and its text or children. The last two follow their sizes.
using Size = std::uint32_t;

void append(std::string& bytes, std::string_view part) {
  const auto size = static_cast<Size>(part.size());
  bytes.append(reinterpret_cast<const char*>(&size), sizeof size).append(part);
}

std::string_view take_part(std::string_view& bytes) {
  Size size = 0;
  std::memcpy(&size, bytes.data(), sizeof size);
  const std::string_view part = bytes.substr(sizeof size, size);
  bytes.remove_prefix(sizeof size + size);
  return part;
}

JsonValue take_value(std::string_view& bytes) {
  JsonValue value{static_cast<JsonValue::Kind>(bytes.front())};
  bytes.remove_prefix(1);
  value.key = take_part(bytes);
  (value.is_array() || value.is_object() ? value.packed : value.text) = take_part(bytes);
  return value;
}

template <class Number>
std::optional<Number> number_in(const JsonValue& value) {
  if (!value.is_number()) return std::nullopt;
  Number number = 0;
  const char* const end = value.text.data() + value.text.size();
  const auto read = std::from_chars(value.text.data(), end, number);
  if (read.ec != std::errc{} || read.ptr != end) return std::nullopt;
  return number;
}

}  // namespace
}  // namespace packed_json

std::optional<double> JsonValue::as_double() const { return packed_json::number_in<double>(*this); }

std::optional<std::uint64_t> JsonValue::as_unsigned() const {
  return packed_json::number_in<std::uint64_t>(*this);
}

std::vector<JsonValue> JsonValue::children() const {
  std::vector<JsonValue> all;
  for (std::string_view rest = packed; !rest.empty();) all.push_back(packed_json::take_value(rest));
  return all;
}

std::optional<JsonValue> JsonValue::find(std::string_view name) const {
  std::optional<JsonValue> last;
  for (std::string_view rest = packed; is_object() && !rest.empty();)
    if (const JsonValue member = packed_json::take_value(rest); member.key == name) last = member;
  return last;
}

std::string_view JsonValue::text_of(std::string_view name) const {
  const auto member = find(name);
  return member && !member->is_boolean() ? member->text : std::string_view{};
}

std::vector<JsonValue> JsonValue::list_of(std::string_view name) const {
  const auto member = find(name);
  return member && member->is_array() ? member->children() : std::vector<JsonValue>{};
}

std::optional<std::string> JsonValue::as_text(std::string_view name) const {
  const auto member = find(name);
  if (!member) return "";
  if (member->is_object() || !member->packed.empty()) return std::nullopt;
  if (member->is_number()) return number_as_javascript(std::string{member->text});
  return std::string{member->text};
}

void JsonDocument::add(JsonValue::Kind kind, std::string_view key, std::string_view text) {
  bytes_ += static_cast<char>(kind);
  packed_json::append(bytes_, key);
  packed_json::append(bytes_, text);
}

void JsonDocument::open(JsonValue::Kind kind, std::string_view key) {
  add(kind, key, {});
  open_.push_back(bytes_.size());
}

void JsonDocument::close() {
  const auto size = static_cast<packed_json::Size>(bytes_.size() - open_.back());
  std::memcpy(&bytes_[open_.back() - sizeof size], &size, sizeof size);
  open_.pop_back();
}

JsonValue JsonDocument::root() const {
  std::string_view all = bytes_;
  return all.empty() ? JsonValue{} : packed_json::take_value(all);
}

std::string number_as_javascript(const std::string& written) {
  const double value = std::strtod(written.c_str(), nullptr);
  if (!std::isfinite(value)) return value < 0 ? "-Infinity" : "Infinity";
  const double size = std::abs(value);
  const bool plain = value == 0 || (size >= 1e-6 && size < 1e21);
  std::array<char, 64> text{};
  const auto form = plain ? std::chars_format::fixed : std::chars_format::scientific;
  const auto end =
      std::to_chars(text.data(), text.data() + text.size(), value == 0 ? 0.0 : value, form);
  std::string out{text.data(), end.ptr};
  const auto exponent = out.find('e');  // 1e-07 is 1e-7 there
  if (exponent != std::string::npos && out.size() == exponent + 4 && out[exponent + 2] == '0')
    out.erase(exponent + 2, 1);
  return out;
}

}  // namespace usher::http
