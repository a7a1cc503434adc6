#include "http/requests/shows/json_tree.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <utility>

#include "base/hex.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace json_tree {
namespace {

bool is_continuation(char byte) { return (byte & 0xC0) == 0x80; }
bool is_lead_surrogate(std::uint32_t unit) { return unit >= 0xD800 && unit <= 0xDBFF; }
bool is_trail_surrogate(std::uint32_t unit) { return unit >= 0xDC00 && unit <= 0xDFFF; }

std::string utf8_of(std::uint32_t code) {
  constexpr std::uint32_t lead_bits[] = {0, 0xC0, 0xE0, 0xF0};
  std::uint32_t rest = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  std::string bytes(1, static_cast<char>(lead_bits[rest] | (code >> (6 * rest))));
  while (rest-- > 0) bytes += static_cast<char>(0x80U | ((code >> (6 * rest)) & 0x3FU));
  return bytes;
}

// The text of one key, string or number, up to JsonNode::text_bytes_max.
class Token {
 public:
  void clear() {
    text_.clear();
    is_cut_ = false;
  }
  // Takes whole characters.
  void append(std::string_view characters) {
    if (is_cut_) return;
    is_cut_ = text_.size() + characters.size() > JsonNode::text_bytes_max;
    if (!is_cut_) {
      text_ += characters;
      return;
    }
    std::size_t size = JsonNode::text_bytes_max - text_.size();
    while (size > 0 && is_continuation(characters[size])) --size;
    text_.append(characters.substr(0, size)).append("…");
  }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
  bool is_cut_ = false;
};

// Parses RFC 8259. nlohmann's parser is not used, because it buffers each token and all the input
// between tokens, and copies both into its error messages. Methods return false after an error.
class Parser {
 public:
  Parser(TextCursor& text, std::span<const std::string_view> keys, const JsonFilter& filter)
      : text_(text), keys_(keys), filter_(filter) {}

  tl::expected<JsonNode, std::string> parse() && {
    if (text_.piece().starts_with(utf8_bom)) text_.skip(utf8_bom.size());
    if (!value({}, true, 0)) return tl::unexpected{error_};
    // Some programs end a file with a null byte.
    if (const int next = after_blanks(); next == TextCursor::end || next == 0)
      return std::move(root_);
    expected("the end of the text");
    return tl::unexpected{error_};
  }

 private:
  using Kind = JsonNode::Kind;
  struct Kept {
    std::size_t nodes = 0;
    std::size_t bytes = 0;
  };

  bool fail(const std::string& cause) {
    error_ = "Line " + std::to_string(line_) + ": " + cause;
    return false;
  }
  bool invalid(const std::string& cause) { return fail("this is not valid JSON: " + cause); }
  bool expected(const std::string& what) {
    return invalid("expected " + what +
                   (text_.peek() == TextCursor::end ? ", but the text ends" : ""));
  }

  // Skips the bytes that match, and passes them on in runs.
  template <class Matches, class Use>
  void take_while(Matches matches, Use use) {
    for (auto piece = text_.piece(); !piece.empty(); piece = text_.piece()) {
      const auto size = static_cast<std::size_t>(
          std::find_if_not(piece.begin(), piece.end(), matches) - piece.begin());
      use(piece.substr(0, size));
      text_.skip(size);
      if (size < piece.size()) return;
    }
  }

  int after_blanks() {
    take_while([](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; },
               [&](std::string_view run) {
                 line_ += static_cast<std::size_t>(std::count(run.begin(), run.end(), '\n'));
               });
    return text_.peek();
  }
  bool take_mark(char mark) { return after_blanks() == mark && text_.take(mark); }

  bool take_into_token(std::string_view any_of) {
    const std::string_view next = text_.piece().substr(0, 1);
    if (next.empty() || any_of.find(next) == std::string_view::npos) return false;
    token_.append(next);
    text_.skip(1);
    return true;
  }

  bool digits() {
    if (!take_into_token("0123456789")) return expected("a digit");
    take_while([](char c) { return c >= '0' && c <= '9'; },
               [&](std::string_view run) { token_.append(run); });
    return true;
  }

  bool number() {
    token_.clear();
    take_into_token("-");
    if (!take_into_token("0") && !digits()) return false;
    if (take_into_token(".") && !digits()) return false;
    if (!take_into_token("eE")) return true;
    take_into_token("+-");
    return digits();
  }

  bool word(std::string_view letters) {
    for (const char letter : letters)
      if (!text_.take(letter)) return expected("a value");
    return true;
  }

  // The four digits after \u.
  std::optional<std::uint32_t> code_unit() {
    std::uint32_t unit = 0;
    for (int i = 0; i < 4; ++i) {
      const int digit = hex_value(static_cast<char>(text_.peek()));
      if (digit < 0) return std::nullopt;
      text_.skip(1);
      unit = unit * 16 + static_cast<std::uint32_t>(digit);
    }
    return unit;
  }

  // After the backslash.
  bool escape() {
    constexpr std::string_view letters = "\"\\/bfnrt", meanings = "\"\\/\b\f\n\r\t";
    if (const auto at = letters.find(static_cast<char>(text_.peek())); at < letters.size()) {
      text_.skip(1);
      token_.append(meanings.substr(at, 1));
      return true;
    }
    auto code = text_.take('u') ? code_unit() : std::nullopt;
    if (code && is_lead_surrogate(*code) && text_.take('\\') && text_.take('u'))
      if (const std::uint32_t trail = code_unit().value_or(0); is_trail_surrogate(trail))
        code = 0x10000 + ((*code - 0xD800) << 10U) + (trail - 0xDC00);
    if (!code || is_lead_surrogate(*code) || is_trail_surrogate(*code))
      return invalid("a string has an invalid escape");
    token_.append(utf8_of(*code));
    return true;
  }

  // After the opening quote.
  bool string() {
    token_.clear();
    while (true) {
      bool is_valid = true;
      take_while(
          [](char c) { return c != '"' && c != '\\' && static_cast<unsigned char>(c) >= ' '; },
          [&](std::string_view run) {
            is_valid = is_valid && is_utf8(run);
            token_.append(run);
          });
      if (!is_valid) return invalid("a string is not UTF-8");
      if (text_.take('"')) return true;
      if (text_.peek() == TextCursor::end) return expected("a closing quote");
      if (!text_.take('\\')) return invalid("a string contains a line break or control character");
      if (!escape()) return false;
    }
  }

  bool keep(JsonNode node) {
    kept_.bytes += node.key.size() + node.text.size();
    if (++kept_.nodes > JsonNode::kept_max || kept_.bytes > JsonNode::kept_bytes_max)
      return fail("the JSON has too many unexpected values");
    (path_.empty() ? root_ : path_.back().children.emplace_back()) = std::move(node);
    return true;
  }

  // `depth` counts the arrays and objects around the value, and limits the recursion.
  bool value(std::string key, bool is_wanted, std::size_t depth) {
    const auto leaf = [&](Kind kind, std::string_view text) {
      return !is_wanted || keep({kind, std::move(key), std::string{text}, line_, {}});
    };
    const int first = after_blanks();
    if (text_.take('[')) return container(Kind::array, std::move(key), is_wanted, depth + 1);
    if (text_.take('{')) return container(Kind::object, std::move(key), is_wanted, depth + 1);
    if (text_.take('"')) return string() && leaf(Kind::string, token_.text());
    if (first == 't') return word("true") && leaf(Kind::boolean, "true");
    if (first == 'f') return word("false") && leaf(Kind::boolean, "false");
    if (first == 'n') return word("null") && leaf(Kind::null, {});
    if (first != '-' && (first < '0' || first > '9')) return expected("a value");
    if (!number()) return false;
    if (is_wanted && std::isinf(std::strtod(token_.text().c_str(), nullptr)))
      return fail("a number is too large");
    return leaf(Kind::number, token_.text() == "-0" ? "0" : std::string_view{token_.text()});
  }

  bool member(bool is_wanted, std::size_t depth) {
    if (!take_mark('"')) return expected("a key in quotes");
    if (!string()) return false;
    if (!take_mark(':')) return expected("a colon");
    if (is_wanted && !keys_.empty())
      is_wanted = std::find(keys_.begin(), keys_.end(), token_.text()) != keys_.end();
    return value(is_wanted ? token_.text() : std::string{}, is_wanted, depth);
  }

  // After the opening bracket.
  bool container(Kind kind, std::string key, bool is_wanted, std::size_t depth) {
    if (depth > JsonNode::depth_max) return fail("the JSON is nested too deeply");
    if (is_wanted) path_.push_back({kind, std::move(key), {}, line_, {}});
    const Kept before = kept_;
    const char closer = kind == Kind::array ? ']' : '}';
    for (bool is_first = true; !take_mark(closer); is_first = false) {
      if (!is_first && !take_mark(',')) return expected(std::string{"a comma or "} + closer);
      if (!(kind == Kind::array ? value({}, is_wanted, depth) : member(is_wanted, depth)))
        return false;
    }
    if (!is_wanted) return true;

    const auto stays = filter_ ? filter_(path_) : true;
    if (!stays) {
      error_ = stays.error();
      return false;
    }
    JsonNode node = std::move(path_.back());
    path_.pop_back();
    if (!*stays) kept_ = before;
    return !*stays || keep(std::move(node));
  }

  TextCursor& text_;
  std::span<const std::string_view> keys_;  // empty: all
  const JsonFilter& filter_;
  std::size_t line_ = 1;
  Token token_;
  std::vector<JsonNode> path_;
  Kept kept_;
  JsonNode root_;
  std::string error_;
};

}  // namespace
}  // namespace json_tree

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

tl::expected<JsonNode, std::string> parse_json_tree(std::string_view text) {
  TextCursor cursor{text};
  return parse_json_tree(cursor, {}, {});
}

tl::expected<JsonNode, std::string> parse_json_tree(TextCursor& text,
                                                    std::span<const std::string_view> keys,
                                                    const JsonFilter& filter) {
  return json_tree::Parser{text, keys, filter}.parse();
}

}  // namespace usher::http
