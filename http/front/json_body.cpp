#include "http/front/json_body.hpp"

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <format>
#include <map>
#include <nlohmann/json.hpp>

#include "base/byte_order_mark.hpp"
#include "base/hex.hpp"
#include "http/front/ascii.hpp"
#include "http/front/errors.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace {

using Kind = JsonValue::Kind;

// With long double, numbers that a double cannot hold ("1e309") are still numbers: the rule of
// their field says what is wrong with them, instead of "malformed".
using WideJson = nlohmann::basic_json<std::map, std::vector, std::string, bool, std::int64_t,
                                      std::uint64_t, long double>;

// Receives the parser's events; builds the document. Its functions are named
// and typed by nlohmann::json_sax; false stops the parser.
class DocumentReader {
 public:
  DocumentReader(const BodyRules& rules, std::size_t text_bytes)
      : depth_max_(rules.depth_max), keys_max_(rules.keys_max) {
    document_.reserve(2 * text_bytes);
  }

  bool null() { return value(Kind::null, ""); }
  bool boolean(bool b) { return value(Kind::boolean, b ? "true" : "false"); }
  bool number_integer(std::int64_t n) { return value(Kind::number, std::to_string(n)); }
  bool number_unsigned(std::uint64_t n) { return value(Kind::number, std::to_string(n)); }
  bool number_float(long double number, const std::string& written) {
    const bool is_extreme = (std::abs(number) > DBL_MAX || std::abs(number) < DBL_MIN) &&
                            written.find_first_of("eE") != std::string::npos;
    if (is_extreme && ++extremes_ > extremes_max)
      return refuse("Too many numbers are out of range");
    return value(Kind::number, written);
  }
  bool string(std::string& text) { return value(Kind::string, text); }
  bool binary(WideJson::binary_t&) { return false; }  // no such thing in JSON text

  bool start_object(std::size_t) { return open(Kind::object); }
  bool start_array(std::size_t) { return open(Kind::array); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }
  bool key(std::string& name) {
    if (++keys_ > keys_max_)
      return refuse(std::format("The JSON has more than {} keys", keys_max_));
    name_ = name;
    return true;
  }
  template <class Exception>
  bool parse_error(std::size_t, const std::string&, const Exception& error) {
    // 406: a number beyond even a long double.
    if (error.id == 406 && document_.depth() == 1)
      error_ = {400, {code::number_out_of_range, "The number is out of range", name_}};
    return false;
  }

  [[nodiscard]] const BodyError& error() const { return error_; }
  [[nodiscard]] JsonDocument take() { return std::move(document_); }

 private:
  bool refuse(std::string why) {
    error_.complaint.message = std::move(why);
    return false;
  }
  bool value(Kind kind, std::string_view text) {
    if (document_.depth() == 0) return false;  // the whole body is a number or a word
    document_.add(kind, name_, text);
    name_.clear();
    return true;
  }
  bool open(Kind kind) {
    if (document_.depth() == depth_max_) return refuse("The JSON is nested too deeply");
    document_.open(kind, name_);
    name_.clear();
    return true;
  }
  bool close() {
    document_.close();
    return true;
  }

  // Numbers that a double cannot hold: to read "1e4931" takes a hundred times as long as usual.
  static constexpr std::size_t extremes_max = 64;

  std::size_t depth_max_, keys_max_;
  std::size_t keys_ = 0, extremes_ = 0;
  std::string name_;  // of the next value
  JsonDocument document_;
  BodyError error_{400, {code::malformed_json, "Malformed JSON"}};
};

struct ContentType {
  bool is_json = false;
  bool is_utf8 = true;
};

ContentType content_type_of(const Request& request) {
  const auto header = request.headers.find("Content-Type");
  if (!header) return {};
  const auto semicolon = header->find(';');
  ContentType type;
  type.is_json = equal_without_case(trimmed(header->substr(0, semicolon)), "application/json");
  auto rest = semicolon == std::string_view::npos ? "" : header->substr(semicolon + 1);
  while (!rest.empty()) {
    const auto end = rest.find(';');
    const auto parameter = trimmed(rest.substr(0, end));
    rest = end == std::string_view::npos ? "" : rest.substr(end + 1);
    const auto equals = parameter.find('=');
    if (equals == std::string_view::npos) continue;
    if (!equal_without_case(trimmed(parameter.substr(0, equals)), "charset")) continue;
    auto charset = trimmed(parameter.substr(equals + 1));
    if (charset.size() >= 2 && charset.front() == '"' && charset.back() == '"')
      charset = charset.substr(1, charset.size() - 2);
    type.is_utf8 = equal_without_case(charset, "utf-8") || equal_without_case(charset, "utf8") ||
                   equal_without_case(charset, "us-ascii");
  }
  return type;
}

bool is_plain(const Request& request) {
  const auto codings = request.headers.joined("Content-Encoding");
  return !codings || trimmed(*codings).empty() || equal_without_case(trimmed(*codings), "identity");
}

// Replaces the white space between tokens by spaces. After an error, the parser formats every
// control character since the last string or number for its message, which is slow.
std::string with_plain_spaces(std::string json) {
  bool in_string = false;
  for (std::size_t at = 0; at < json.size(); ++at) {
    char& c = json[at];
    if (c == '"')
      in_string = !in_string;
    else if (in_string && c == '\\')
      ++at;
    else if (!in_string && (c == '\n' || c == '\r' || c == '\t'))
      c = ' ';
  }
  return json;
}

// Names the encoding when that is why a body did not parse.
BodyError with_encoding_cause(BodyError error, std::string_view body) {
  if (error.complaint.code != code::malformed_json) return error;
  if (looks_like_utf16(body)) {
    error.complaint.message = "Malformed JSON: the body is UTF-16; send it as UTF-8";
    return error;
  }
  for (std::string_view rest = body; !rest.empty();) {
    const std::size_t offset = body.size() - rest.size();
    if (take_code_point(rest) != no_code_point) continue;
    error.complaint.message = std::format(
        "Malformed JSON: the body is not valid UTF-8 (byte 0x{} at offset {}); convert Latin-1 and "
        "other encodings to UTF-8",
        to_hex(body.substr(offset, 1)), offset);
    break;
  }
  return error;
}

// False if the body counts as {}.
std::expected<bool, BodyError> has_json(const Request& request, const BodyRules& rules) {
  const auto unsupported = [](ErrorCode code, const char* why) {
    return std::unexpected{BodyError{415, {code, why}}};
  };
  if (request.body.empty()) return false;
  const auto type = content_type_of(request);
  if (rules.json_only && !is_plain(request))
    return unsupported(code::unsupported_encoding,
                       "The body must not be compressed: send it without Content-Encoding");
  if (!type.is_json && rules.json_only)
    return unsupported(code::unsupported_media_type,
                       "The body must be JSON: send it with Content-Type: application/json");
  if (!type.is_json) return rules.reads_any_type;
  if (!type.is_utf8)
    return std::unexpected{
        BodyError{rules.json_only ? 415 : 400,
                  {code::unsupported_charset, "Only the charset UTF-8 is supported"}}};
  return true;
}

JsonField::Kind field_kind_of(const JsonValue& value) {
  using enum JsonField::Kind;
  if (value.is_array()) return value.packed.empty() ? empty_array : array;
  if (value.is_object()) return object;
  if (value.is_string()) return string;
  if (value.is_number()) return number;
  return value.is_boolean() ? boolean : null;
}

JsonBody top_level_of(const JsonValue& root, std::span<const std::string_view> names) {
  constexpr std::size_t fields_max = 64;
  JsonBody body;
  if (!root.is_object()) return body;
  for (const JsonValue& member : root.children()) {
    if (!names.empty() && std::ranges::count(names, member.key) == 0) continue;
    JsonField field{field_kind_of(member), std::string{member.text}};
    const auto known = std::ranges::find_if(
        body.fields, [&](const auto& each) { return each.first == member.key; });
    if (known != body.fields.end())
      known->second = std::move(field);
    else if (body.fields.size() < fields_max)
      body.fields.emplace_back(member.key, std::move(field));
  }
  return body;
}

}  // namespace

std::optional<std::string> JsonField::as_text() const {
  switch (kind) {
    case Kind::null:
    case Kind::empty_array:
      return "";
    case Kind::boolean:
    case Kind::string:
      return text;
    case Kind::number:
      return number_as_javascript(text);
    case Kind::array:
    case Kind::object:
      break;
  }
  return std::nullopt;
}

const JsonField* JsonBody::find(std::string_view name) const {
  for (const auto& [key, field] : fields)
    if (key == name) return &field;
  return nullptr;
}

std::optional<std::string> JsonBody::text(std::string_view name) const {
  const auto* field = find(name);
  return field ? field->as_text() : "";
}

Response problem(const BodyError& error) {
  auto response = error_response(error.status, Complaints{error.complaint});
  // RFC 9110, section 15.5.16: what would be taken.
  if (error.complaint.code == code::unsupported_media_type)
    response.header("Accept", "application/json");
  if (error.complaint.code == code::unsupported_encoding)
    response.header("Accept-Encoding", "identity");
  return response;
}

std::expected<JsonDocument, BodyError> parse_json(std::string_view text, const BodyRules& rules) {
  DocumentReader reader{rules, text.size()};
  // The parser takes a NUL for the end of its input; in JSON text there is no such byte.
  if (text.find('\0') == std::string_view::npos &&
      WideJson::sax_parse(with_plain_spaces(std::string{text}), &reader))
    return reader.take();
  if (!rules.json_only) return std::unexpected{reader.error()};
  return std::unexpected{with_encoding_cause(reader.error(), text)};
}

std::expected<JsonValue, BodyError> read_json(const Request& request, const BodyRules& rules) {
  const auto is_json = has_json(request, rules);
  if (!is_json) return std::unexpected{is_json.error()};
  if (!*is_json) return JsonValue{};
  if (!request.json) {
    auto document = parse_json(request.body, rules);
    if (!document) return std::unexpected{std::move(document.error())};
    request.json = std::make_shared<const JsonDocument>(*std::move(document));
  }
  return request.json->root();
}

std::expected<JsonBody, BodyError> parse_body(const Request& request, const BodyRules& rules) {
  const auto is_json = has_json(request, rules);
  if (!is_json) return std::unexpected{is_json.error()};
  if (!*is_json) return JsonBody{};
  const auto document = parse_json(request.body, rules);
  if (!document) return std::unexpected{document.error()};
  return top_level_of(document->root(), rules.names);
}

}  // namespace usher::http
