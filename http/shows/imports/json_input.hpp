// The input of nlohmann's parser, with line numbers and in bounded memory.
//
// That parser buffers all bytes since the start of the last string or number, and copies them
// several times into an error message. It therefore gets one byte of each run of white space, only
// the start of a very long string, and a limited number of bytes between two such tokens.
#pragma once

#include <cstddef>
#include <iterator>
#include <string>

#include "http/shows/imports/json_tree.hpp"
#include "http/shows/imports/text_cursor.hpp"

namespace usher::http {

class JsonInput {
 public:
  // Of brackets, commas, digits and literals in a row.
  static constexpr std::size_t run_bytes_max = 1024 * 1024;

  struct Iterator {
    using iterator_category = std::input_iterator_tag;
    using value_type = char;
    using difference_type = std::ptrdiff_t;
    using pointer = const char*;
    using reference = char;

    JsonInput* input = nullptr;  // null: the end

    char operator*() const { return static_cast<char>(input->text_.peek()); }
    Iterator& operator++() {
      input->advance();
      return *this;
    }
    [[nodiscard]] bool is_end() const { return !input || !input->find_next(); }
    bool operator==(const Iterator& other) const { return is_end() == other.is_end(); }
  };

  explicit JsonInput(TextCursor& text) : text_(text) {}

  [[nodiscard]] std::size_t line() const { return line_; }
  // The input has ended early, because of run_bytes_max.
  [[nodiscard]] bool is_cut_off() const { return run_bytes_ > run_bytes_max; }
  void note_number() { run_bytes_ = is_cut_off() ? run_bytes_ : 0; }

 private:
  // Even if they are all escapes, so many bytes mean more than JsonNode::text_bytes_max.
  static constexpr std::size_t string_bytes_max = 6 * (JsonNode::text_bytes_max + 1);

  static bool is_blank(int c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; }

  char take() {
    const auto c = static_cast<char>(text_.peek());
    text_.skip(1);
    if (c == '\n') ++line_;
    return c;
  }

  void advance() {
    const char c = take();
    follows_blank_ = !in_string_ && is_blank(c);
    if (!in_string_) {
      in_string_ = c == '"';
      run_bytes_ = in_string_ ? 0 : run_bytes_ + 1;
      string_bytes_ = 0;
      return;
    }
    ++string_bytes_;
    if (escape_.empty() && c == '"') in_string_ = false;
    if (!escape_.empty() || c == '\\') escape_ += c;
    if (escape_.size() >= escape_size()) escape_.clear();
  }

  // A surrogate pair counts as one escape.
  [[nodiscard]] std::size_t escape_size() const {
    if (!escape_.starts_with("\\u")) return 2;
    const bool is_pair = escape_.size() >= 4 && (escape_[2] == 'd' || escape_[2] == 'D');
    return is_pair && escape_[3] >= '8' ? 12 : 6;
  }

  // Skips what the parser need not see. False at the end.
  bool find_next() {
    while (follows_blank_ && is_blank(text_.peek())) take();
    const bool is_between_characters = escape_.empty() && (text_.peek() & 0xC0) != 0x80;
    if (in_string_ && string_bytes_ >= string_bytes_max && is_between_characters)
      while (text_.peek() >= ' ' && text_.peek() != '"')
        if (take() == '\\' && text_.peek() >= ' ') take();
    return !is_cut_off() && text_.peek() != TextCursor::end;
  }

  TextCursor& text_;
  std::size_t line_ = 1;
  std::size_t run_bytes_ = 0;
  std::size_t string_bytes_ = 0;
  std::string escape_;  // the part of one that has been read
  bool in_string_ = false;
  bool follows_blank_ = false;
};

}  // namespace usher::http
