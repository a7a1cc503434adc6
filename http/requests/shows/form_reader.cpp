#include "http/requests/shows/form_reader.hpp"

#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/requests/shows/cells.hpp"

namespace usher::http {

Validated<JsonNode> form_body(std::string_view json, ErrorCode code) {
  return parse_json_tree(json.empty() ? "{}" : json).map_error([code](const std::string& cause) {
    return Complaints{{code, cause}};
  });
}

void FormReader::complain(const Field& field, const std::string& cause) {
  complaints_.push_back({code_, field.label + ' ' + cause, field.name});
}

bool FormReader::is_blank(const JsonNode& node) {
  return node.kind == JsonNode::Kind::null ||
         (node.kind == JsonNode::Kind::string && node.text.empty());
}

bool FormReader::read_text(const Field& field, std::size_t length_max, std::string& value) {
  using Kind = JsonNode::Kind;
  const JsonNode* node = body_.find(field.name);
  if (!node) return true;
  const std::string_view text = without_blanks(node->text);
  const bool is_text =
      node->kind == Kind::string || node->kind == Kind::number || node->kind == Kind::null;
  if (is_text && count_code_points(text) <= length_max) {
    if (node->text.size() >= JsonNode::text_bytes_max) {  // the parser may have cut it
      complain(field, "must be at most " + std::to_string(JsonNode::text_bytes_max - 1) + " bytes");
      return false;
    }
    value = normal_form(text);
    return true;
  }
  complain(field, is_text ? "must be at most " + std::to_string(length_max) + " characters"
                          : "must be text");
  return false;
}

void FormReader::check_characters(const Field& field, std::string_view text, bool is_required) {
  const auto found = fault_of_line(text);
  if (found && found->fault != TextFault::nothing_visible)
    complain(field, "must not contain " + code_point_name(found->character));
  else if (is_required && (found || text.empty()))
    complain(field, "is required");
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

void FormReader::read_flag(const Field& field, const JsonNode* node, bool& value) {
  if (!node) return;
  if (node->kind != JsonNode::Kind::boolean) return complain(field, "must be true or false");
  value = node->text == "true";
}

void FormReader::read_amount(const Field& field, ValidationLimits limits, Money& value) {
  const JsonNode* node = body_.find(field.name);
  if (!node) return;
  limits.price_minor_min = limits.price_minor_step;
  const auto amount = read_show_price(is_blank(*node) ? "0" : node->text, limits);
  if (!amount) return complain(field, amount.error());
  value = *amount;
}

std::optional<std::uint64_t> FormReader::whole(const JsonNode& node, const Field& field,
                                               std::uint64_t min, std::uint64_t max) {
  if (is_blank(node)) return std::nullopt;
  const auto number =
      static_cast<std::uint64_t>(parse_money(node.text, Currency{{}, 0}).value_or(Money{-1}).minor);
  if (number >= min && number <= max) return number;
  complain(field,
           "must be a whole number from " + std::to_string(min) + " to " + std::to_string(max));
  return std::nullopt;
}

}  // namespace usher::http
