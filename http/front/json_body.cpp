#include "http/front/json_body.hpp"

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <format>
#include <map>
#include <nlohmann/json.hpp>
#include <span>

#include "base/byte_order_mark.hpp"
#include "base/hex.hpp"
#include "http/front/ascii.hpp"
#include "http/front/errors.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace {

// With long double, numbers that a double cannot hold ("1e309") are still numbers: the rule of
// their field says what is wrong with them, instead of "malformed".
using WideJson = nlohmann::basic_json<std::map, std::vector, std::string, bool, std::int64_t,
                                      std::uint64_t, long double>;

// Receives the parser's events, and builds the document. Its functions are named and typed by
// nlohmann::json_sax; false stops the parser.
class DocumentReader {
 public:
  DocumentReader(const FieldShape& shape, const BodyRules& rules) : shape_(shape), rules_(rules) {
    constexpr std::size_t usual_depth = 4;
    open_.reserve(usual_depth);
  }

  bool null() {
    return value([] { return JsonTree{}; });
  }
  bool boolean(bool flag) {
    return value([flag] { return JsonTree(flag); });
  }
  bool number_integer(std::int64_t whole) { return number(std::to_string(whole)); }
  bool number_unsigned(std::uint64_t whole) { return number(std::to_string(whole)); }
  bool number_float(long double real, const std::string& written) {
    const bool is_extreme = (std::abs(real) > DBL_MAX || std::abs(real) < DBL_MIN) &&
                            written.find_first_of("eE") != std::string::npos;
    if (is_extreme && ++extremes_ > extremes_max)
      return refuse("Too many numbers are out of range");
    return number(written);
  }
  bool string(std::string& text) {
    return value([&text] { return JsonTree(text); });
  }
  bool binary(WideJson::binary_t&) { return false; }  // no such thing in JSON text

  bool start_object(std::size_t) { return open(JsonTree::value_t::object); }
  bool start_array(std::size_t) { return open(JsonTree::value_t::array); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }
  bool key(std::string& name) {
    if (++keys_ > rules_.keys_max)
      return refuse(std::format("The JSON has more than {} keys", rules_.keys_max));
    open_.back().name = name;
    return true;
  }
  template <class Exception>
  bool parse_error(std::size_t, const std::string&, const Exception& error) {
    // 406: a number beyond even a long double.
    if (error.id == 406 && open_.size() == 1)
      error_ = {400, {code::number_out_of_range, "The number is out of range", open_.back().name}};
    return false;
  }

  [[nodiscard]] const BodyError& error() const { return error_; }
  [[nodiscard]] JsonDocument take() { return {std::move(tree_), std::move(unknown_)}; }

 private:
  // Where a value goes.
  struct Slot {
    JsonTree* node = nullptr;           // null: it is dropped
    const FieldShape* shape = nullptr;  // null: of an array or an object, only its kind is kept
  };

  // An array or an object whose end has not been read.
  struct Open : Slot {
    bool is_item = false;   // of a list, whose shape it shares
    std::string name = {};  // of the member that is being read
  };

  bool refuse(std::string why) {
    error_.complaint.message = std::move(why);
    return false;
  }

  // The path of the innermost open object.
  [[nodiscard]] std::string prefix() const {
    std::string path;
    for (const Open& each : std::span{open_}.first(open_.size() - 1))
      path += each.node->is_array() ? std::format("[{}]", each.node->size() - 1)
                                    : (path.empty() ? "" : ".") + each.name;
    return path.empty() ? path : path + '.';
  }

  Slot next_slot() {
    const Open& parent = open_.back();
    if (!parent.node) return {};
    JsonTree& node = *parent.node;
    const FieldShape* shape = parent.shape;
    if (!shape || (node.is_array() && parent.is_item)) {  // keeps whether it is empty
      if (node.empty()) node.is_array() ? node.emplace_back() : node[""];
      return {};
    }
    if (node.is_array()) {
      const std::uint64_t items_max =
          shape->type == FieldShape::Type::list ? shape->max.value_or(0) : 0;
      return node.size() <= items_max ? Slot{&node.emplace_back(), shape} : Slot{};
    }
    if (shape->fields.empty())
      return node.size() <= shape->members_max ? Slot{&node[parent.name]} : Slot{};
    if (const FieldShape* field = shape->find(parent.name)) return {&node[parent.name], field};
    if (unknown_.size() < JsonDocument::unknown_max)
      unknown_.push_back({prefix(), parent.name, shape});
    return {};
  }

  bool count_kept() { return ++kept_ <= kept_max || refuse("The JSON has too many values"); }

  bool number(std::string_view text) {
    return value([text] { return json_number(text); });
  }

  template <class Make>
  bool value(Make make) {
    if (open_.empty()) return false;  // the whole body is a number or a word
    JsonTree* node = next_slot().node;
    if (!node) return true;
    *node = make();
    return count_kept();
  }

  bool open(JsonTree::value_t kind) {
    if (open_.size() == rules_.depth_max) return refuse("The JSON is nested too deeply");
    const bool is_array = kind == JsonTree::value_t::array;
    const Slot slot = open_.empty() ? Slot{tree_.get(), is_array ? nullptr : &shape_} : next_slot();
    const bool is_item = slot.node && !open_.empty() && open_.back().node->is_array();
    open_.push_back({slot, is_item});
    if (!slot.node) return true;
    *slot.node = kind;
    // An object copies its members when it grows.
    if (!is_array && slot.shape)
      slot.node->get_ref<JsonTree::object_t&>().reserve(slot.shape->fields.size());
    return count_kept();
  }

  bool close() {
    open_.pop_back();
    return true;
  }

  // Numbers that a double cannot hold: to read "1e4931" takes a hundred times as long as usual.
  static constexpr std::size_t extremes_max = 64;
  // Lists inside lists multiply their limits. The largest valid request has about half as many.
  static constexpr std::size_t kept_max = 6'000;

  const FieldShape& shape_;
  const BodyRules& rules_;
  std::size_t keys_ = 0, extremes_ = 0, kept_ = 0;
  std::shared_ptr<JsonTree> tree_ = std::make_shared<JsonTree>();
  std::vector<Open> open_;
  std::vector<JsonDocument::Unknown> unknown_;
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
  if (!json.contains('\n') && !json.contains('\r') && !json.contains('\t')) return json;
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

}  // namespace

const FieldShape* FieldShape::find(std::string_view field) const {
  const auto found = std::ranges::find(fields, field, &FieldShape::name);
  return found == fields.end() ? nullptr : &*found;
}

FieldShape shape_of_names(std::initializer_list<std::string_view> names) {
  FieldShape shape{.type = FieldShape::Type::object};
  for (const std::string_view name : names) shape.fields.push_back({std::string{name}});
  return shape;
}

JsonValue JsonDocument::root() const {
  static const JsonTree empty = JsonTree::object();
  return JsonValue{tree ? *tree : empty};
}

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

Response problem(const BodyError& error) {
  auto response = error_response(error.status, Complaints{error.complaint});
  // RFC 9110, section 15.5.16: what would be taken.
  if (error.complaint.code == code::unsupported_media_type)
    response.header("Accept", "application/json");
  if (error.complaint.code == code::unsupported_encoding)
    response.header("Accept-Encoding", "identity");
  return response;
}

std::expected<JsonDocument, BodyError> parse_json(std::string_view text, const FieldShape& shape,
                                                  const BodyRules& rules) {
  DocumentReader reader{shape, rules};
  // The parser takes a NUL for the end of its input; in JSON text there is no such byte.
  if (text.find('\0') == std::string_view::npos &&
      WideJson::sax_parse(with_plain_spaces(std::string{text}), &reader))
    return reader.take();
  if (!rules.json_only) return std::unexpected{reader.error()};
  return std::unexpected{with_encoding_cause(reader.error(), text)};
}

std::expected<JsonDocument, BodyError> parse_body(const Request& request, const FieldShape& shape,
                                                  const BodyRules& rules) {
  return has_json(request, rules).and_then([&](bool is_json) {
    return is_json ? parse_json(request.body, shape, rules) : JsonDocument{};
  });
}

}  // namespace usher::http
