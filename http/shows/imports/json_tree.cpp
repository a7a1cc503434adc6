#include "http/shows/imports/json_tree.hpp"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/utf8.hpp"
#include "http/shows/imports/json_input.hpp"

namespace usher::http {
namespace {

std::string cut_json_text(std::string_view text) {
  if (text.size() <= JsonNode::text_bytes_max) return std::string{text};
  return std::string{utf8_prefix(text, JsonNode::text_bytes_max)} + "\u2026";
}

// The methods are nlohmann's SAX interface.
class JsonTreeReader {
 public:
  using Kind = JsonTree::value_t;
  JsonTreeReader(JsonInput& input, std::span<const std::string_view> keys, const JsonFilter& filter)
      : input_(input), keys_(keys), filter_(filter) {}

  bool null() { return leaf(nullptr); }
  bool boolean(bool value) { return leaf(value); }
  bool number_integer(std::int64_t value) { return number(std::to_string(value)); }
  bool number_unsigned(std::uint64_t value) { return number(std::to_string(value)); }
  bool number_float(double, const std::string& text) { return number(text); }
  bool string(std::string& text) { return skips_value() || keep(here(cut_json_text(text))); }
  bool binary(nlohmann::json::binary_t&) { return false; }
  bool key(std::string& name) {
    key_ = cut_json_text(name);
    is_unwanted_ = !keys_.empty() && !std::ranges::contains(keys_, name);
    return true;
  }
  bool start_object(std::size_t) { return open(Kind::object); }
  bool start_array(std::size_t) { return open(Kind::array); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }
  bool parse_error(std::size_t, const std::string&, const std::exception& cause) {
    if (input_.is_cut_off()) return fail(too_many());
    // The cause stands between the position and a quotation of the input, which may be any bytes.
    const std::string_view what = cause.what();
    const auto dash = what.find(" - ");
    if (dash == std::string_view::npos) return fail(phrase("a number is too large"));
    const std::string_view rest = what.substr(dash + 3);
    return fail(phrase("this is not valid JSON: {0}", rest.substr(0, rest.find("; last read"))));
  }

  JsonNode root;
  Phrase error;

 private:
  static Phrase too_many() { return phrase("the JSON has too many unexpected values"); }

  struct Kept {
    std::size_t nodes = 0;
    std::size_t bytes = 0;
  };

  bool fail(const Phrase& cause) {
    error = phrase("Line {0}: {1}", input_.line(), cause);
    return false;
  }
  bool keep(JsonNode node) {
    kept_.bytes += node.key.size() + node.value().text().size();
    if (++kept_.nodes > JsonNode::kept_max || kept_.bytes > JsonNode::kept_bytes_max)
      return fail(too_many());
    if (path_.empty())
      root = std::move(node);
    else if (JsonTree& parent = path_.back().tree; parent.is_array())
      parent.push_back(std::move(node.tree));
    else
      parent[std::move(node.key)] = std::move(node.tree);
    return true;
  }
  JsonNode here(JsonTree tree) { return {std::exchange(key_, {}), input_.line(), std::move(tree)}; }
  // Of the value that begins now.
  bool skips_value() {
    if (!std::exchange(is_unwanted_, false) && skipped_depth_ == 0) return false;
    key_.clear();
    return true;
  }
  bool number(std::string_view text) {
    input_.note_number();
    return skips_value() || keep(here(json_number(cut_json_text(text))));
  }
  bool leaf(JsonTree tree) { return skips_value() || keep(here(std::move(tree))); }
  bool open(Kind kind) {
    if (path_.size() + skipped_depth_ == JsonNode::depth_max)
      return fail(phrase("the JSON is nested too deeply"));
    if (skips_value()) {
      ++skipped_depth_;
      return true;
    }
    path_.push_back(here(kind));
    // An object copies its members when it grows, and a seat has up to five.
    if (kind == Kind::object) path_.back().tree.get_ref<JsonTree::object_t&>().reserve(5);
    kept_before_.push_back(kept_);
    return true;
  }
  bool close() {
    if (skipped_depth_ > 0) {
      --skipped_depth_;
      return true;
    }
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

  JsonInput& input_;
  std::span<const std::string_view> keys_;  // empty: all
  const JsonFilter& filter_;
  std::vector<JsonNode> path_;
  std::vector<Kept> kept_before_;  // each node of the path
  Kept kept_;
  std::size_t skipped_depth_ = 0;  // open arrays and objects of an unwanted member
  bool is_unwanted_ = false;       // the last key
  std::string key_;
};

}  // namespace

std::expected<JsonNode, Phrase> parse_json_tree(TextCursor& text,
                                                std::span<const std::string_view> keys,
                                                const JsonFilter& filter) {
  JsonInput input{text};
  JsonTreeReader reader{input, keys, filter};
  if (!nlohmann::json::sax_parse(JsonInput::Iterator{&input}, JsonInput::Iterator{}, &reader))
    return std::unexpected{reader.error};
  return std::move(reader.root);
}

}  // namespace usher::http
