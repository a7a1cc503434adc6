#include "http/front/json_value.hpp"

#include <array>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <nlohmann/json.hpp>

namespace usher::http {
namespace json_value {
namespace {

template <class Number>
std::optional<Number> number_in(const JsonValue& value) {
  if (!value.is_number()) return std::nullopt;
  Number number = 0;
  const std::string_view text = value.text();
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number);
  if (read.ec != std::errc{} || read.ptr != end) return std::nullopt;
  return number;
}

// What JavaScript's String(number) prints: the shortest digits that mean the same double, without
// an exponent between 1e-6 and 1e21.
std::string as_javascript(const std::string& written) {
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

}  // namespace
}  // namespace json_value

JsonTree json_number(std::string_view text) {
  return JsonTree::binary(std::vector<std::uint8_t>{text.begin(), text.end()});
}

bool JsonValue::is_null() const { return node_ && node_->is_null(); }
bool JsonValue::is_boolean() const { return node_ && node_->is_boolean(); }
bool JsonValue::is_number() const { return node_ && node_->is_binary(); }
bool JsonValue::is_string() const { return node_ && node_->is_string(); }
bool JsonValue::is_array() const { return node_ && node_->is_array(); }
bool JsonValue::is_object() const { return node_ && node_->is_object(); }
bool JsonValue::is_blank() const { return !node_ || is_null() || (is_string() && text().empty()); }

std::string_view JsonValue::text() const {
  if (is_string()) return node_->get_ref<const std::string&>();
  if (is_boolean()) return node_->get_ref<const bool&>() ? "true" : "false";
  if (!is_number()) return {};
  const auto& bytes = node_->get_binary();
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

std::optional<std::string> JsonValue::as_text() const {
  if (is_object() || size() > 0) return std::nullopt;
  std::string written{text()};
  if (is_number()) return json_value::as_javascript(written);
  return written;
}

std::optional<double> JsonValue::as_double() const { return json_value::number_in<double>(*this); }

std::optional<std::uint64_t> JsonValue::as_unsigned() const {
  return json_value::number_in<std::uint64_t>(*this);
}

std::size_t JsonValue::size() const { return is_array() || is_object() ? node_->size() : 0; }

std::vector<JsonValue> JsonValue::items() const {
  if (!is_array()) return {};
  const auto& all = node_->get_ref<const JsonTree::array_t&>();
  return {all.begin(), all.end()};
}

std::vector<std::string_view> JsonValue::names() const {
  std::vector<std::string_view> all;
  if (is_object())
    for (const auto& [name, member] : node_->get_ref<const JsonTree::object_t&>())
      all.emplace_back(name);
  return all;
}

JsonValue JsonValue::operator[](std::string_view name) const {
  if (is_object())
    for (const auto& [key, member] : node_->get_ref<const JsonTree::object_t&>())
      if (key == name) return JsonValue{member};
  return {};
}

}  // namespace usher::http
