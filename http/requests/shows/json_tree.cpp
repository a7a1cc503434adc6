#include "http/requests/shows/json_tree.hpp"

#include <cstdint>
#include <iterator>
#include <nlohmann/json.hpp>
#include <utility>

namespace usher::http {
namespace {

// The parser reports no positions, so its input counts the lines.
struct LineCountingInput {
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = const char&;

  const char* at;
  std::size_t* line;

  reference operator*() const { return *at; }
  LineCountingInput& operator++() {
    if (*at++ == '\n') ++*line;
    return *this;
  }
  bool operator==(const LineCountingInput& other) const { return at == other.at; }
};

// The methods are nlohmann's SAX interface.
class JsonTreeReader {
 public:
  using Kind = JsonNode::Kind;
  explicit JsonTreeReader(const JsonFilter& filter) : filter_(filter) {}

  bool null() { return leaf(Kind::null, {}); }
  bool boolean(bool value) { return leaf(Kind::boolean, value ? "true" : "false"); }
  bool number_integer(std::int64_t value) { return leaf(Kind::number, std::to_string(value)); }
  bool number_unsigned(std::uint64_t value) { return leaf(Kind::number, std::to_string(value)); }
  bool number_float(double, const std::string& text) { return leaf(Kind::number, text); }
  bool string(std::string& text) { return leaf(Kind::string, text); }
  bool binary(nlohmann::json::binary_t&) { return false; }
  bool key(std::string& name) {
    key_ = name;
    return true;
  }
  bool start_object(std::size_t) { return open(Kind::object); }
  bool start_array(std::size_t) { return open(Kind::array); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }
  bool parse_error(std::size_t, const std::string&, const std::exception& cause) {
    // The cause stands between the position and a quotation of the input, which may be any bytes.
    const std::string_view what = cause.what();
    const auto dash = what.find(" - ");
    if (dash == std::string_view::npos) return fail("a number is too large");
    const std::string_view rest = what.substr(dash + 3);
    return fail("this is not valid JSON: " + std::string{rest.substr(0, rest.find("; last read"))});
  }

  JsonNode root;
  std::string error;
  std::size_t line = 1;

 private:
  bool fail(const std::string& cause) {
    error = "Line " + std::to_string(line) + ": " + cause;
    return false;
  }
  bool keep(JsonNode node) {
    if (++kept_ > JsonNode::kept_max) return fail("the JSON has too many unexpected values");
    (path_.empty() ? root : path_.back().children.emplace_back()) = std::move(node);
    return true;
  }
  bool leaf(Kind kind, std::string text) {
    return keep({kind, std::exchange(key_, {}), std::move(text), line, {}});
  }
  bool open(Kind kind) {
    if (path_.size() == JsonNode::depth_max) return fail("the JSON is nested too deeply");
    path_.push_back({kind, std::exchange(key_, {}), {}, line, {}});
    kept_before_.push_back(kept_);
    return true;
  }
  bool close() {
    const auto stays = filter_ ? filter_(path_) : true;
    if (!stays) {
      error = stays.error();
      return false;
    }
    JsonNode node = std::move(path_.back());
    path_.pop_back();
    if (!*stays) kept_ = kept_before_.back();
    kept_before_.pop_back();
    return !*stays || keep(std::move(node));
  }

  const JsonFilter& filter_;
  std::vector<JsonNode> path_;
  std::vector<std::size_t> kept_before_;  // each node of the path
  std::size_t kept_ = 0;
  std::string key_;
};

}  // namespace

const JsonNode* JsonNode::find(std::string_view name) const {
  for (auto child = children.rbegin(); child != children.rend(); ++child)
    if (child->key == name) return &*child;
  return nullptr;
}

std::string_view JsonNode::text_of(std::string_view name) const {
  const JsonNode* member = find(name);
  if (!member || member->kind == Kind::boolean) return {};
  return member->text;
}

tl::expected<JsonNode, std::string> parse_json_tree(std::string_view text,
                                                    const JsonFilter& filter) {
  JsonTreeReader reader{filter};
  const LineCountingInput begin{text.data(), &reader.line};
  const LineCountingInput end{text.data() + text.size(), &reader.line};
  if (!nlohmann::json::sax_parse(begin, end, &reader)) return tl::unexpected{reader.error};
  return std::move(reader.root);
}

}  // namespace usher::http
