#include "http/shows/form_reader.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/pricing.hpp"
#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {

FormReader FormReader::part(const JsonValue& object, std::string name) {
  FormReader reader{object, code_};
  reader.whole_form_ = this;
  reader.name_ = std::move(name);
  return reader;
}

void FormReader::complain(const Field& field, const Phrase& cause) {
  if (whole_form_) return whole_form_->complain({name_ + '.' + field.name, field.label}, cause);
  complaints_.push_back(complaint_of(code_, phrase("{0} {1}", field.label, cause), field.name));
}

void FormReader::refuse_given(std::initializer_list<std::string_view> names, const Phrase& cause) {
  for (const std::string_view name : names) {
    const JsonValue node = body_.find(name).value_or(JsonValue{});
    if (node.is_boolean() ? node.text == "true" : !node.text.empty() || !node.packed.empty())
      complain({std::string{name}, phrase("The field {0}", std::string{name})}, cause);
  }
}

bool FormReader::is_blank(const JsonValue& node) {
  return node.is_null() || (node.is_string() && node.text.empty());
}

bool FormReader::read_text(const Field& field, std::size_t length_max, std::string& value) {
  const auto node = body_.find(field.name);
  if (!node) return true;
  const std::string_view text = without_blanks(node->text);
  const bool is_text = node->is_string() || node->is_number() || node->is_null();
  if (is_text && count_code_points(text) <= length_max) {
    if (node->text.size() > text_bytes_max) {
      complain(field, phrase("must be at most {0} bytes", text_bytes_max));
      return false;
    }
    value = normal_form(text);
    return true;
  }
  complain(field,
           is_text ? phrase("must be at most {0} characters", length_max) : phrase("must be text"));
  return false;
}

void FormReader::check_characters(const Field& field, std::string_view text, bool is_required) {
  const auto found = fault_of_line(text);
  if (found && found->fault != TextFault::nothing_visible)
    complain(field, phrase("must not contain {0}", code_point_name(found->character)));
  else if (is_required && (found || text.empty()))
    complain(field, phrase("is required"));
}

void FormReader::read_line(const Field& field, std::size_t length_max, std::string& value,
                           bool is_required) {
  if (read_text(field, length_max, value)) check_characters(field, value, is_required);
}

void FormReader::read_lines(const Field& field, std::size_t length_max, std::string& value,
                            bool is_required) {
  if (!read_text(field, length_max, value)) return;
  std::erase(value, '\r');
  std::string line = value;
  std::erase_if(line, [](char c) { return c == '\n' || c == '\t'; });
  check_characters(field, line, is_required);
}

void FormReader::read_flag(const Field& field, const std::optional<JsonValue>& node, bool& value) {
  if (!node) return;
  if (!node->is_boolean()) return complain(field, phrase("must be true or false"));
  value = node->text == "true";
}

void FormReader::read_amount(const Field& field, ValidationLimits limits, Money& value) {
  const auto node = body_.find(field.name);
  if (!node) return;
  limits.price_minor_min = limits.price_minor_step;
  const auto amount = read_show_price(is_blank(*node) ? "0" : node->text, limits);
  if (!amount) return complain(field, amount.error());
  value = *amount;
}

std::vector<JsonValue> FormReader::objects(const Field& field, std::size_t count_max) {
  const auto list = body_.find(field.name);
  if (!list || list->is_null()) return {};
  auto nodes = list->children();
  if (list->is_array() && nodes.size() <= count_max &&
      std::ranges::all_of(nodes, &JsonValue::is_object))
    return nodes;
  complain(field, phrase("must be a list of at most {0} objects", count_max));
  return {};
}

std::optional<std::uint64_t> FormReader::tax_rate(const JsonValue& node, const Field& field) {
  if (is_blank(node)) return std::nullopt;
  std::string text{trimmed(node.text, " %")};
  std::ranges::replace(text, ',', '.');
  const auto rate =
      static_cast<std::uint64_t>(parse_money(text, Currency{{}, 3}).value_or(Money{-1}).minor);
  if (rate <= whole_tax_rate) return rate;
  complain(field, phrase("must be a percentage from 0 to 100 with at most 3 decimals, such as 7"));
  return std::nullopt;
}

std::optional<std::uint64_t> FormReader::whole(const JsonValue& node, const Field& field,
                                               std::uint64_t min, std::uint64_t max) {
  if (is_blank(node)) return std::nullopt;
  const auto number =
      static_cast<std::uint64_t>(parse_money(node.text, Currency{{}, 0}).value_or(Money{-1}).minor);
  if (number >= min && number <= max) return number;
  complain(field, phrase("must be a whole number from {0} to {1}", min, max));
  return std::nullopt;
}

}  // namespace usher::http
