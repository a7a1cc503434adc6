// Reads a file as UTF-8 from start to end, without holding the converted text.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/byte_order_mark.hpp"
#include "base/charset.hpp"

namespace usher::http {

struct EncodedText {
  std::string bytes;
  std::string charset;  // one that Utf8Converter knows, or empty
};

// The text must outlive the cursor.
class TextCursor {
 public:
  static constexpr int end = -1;

  explicit TextCursor(std::string_view utf8) : piece_(utf8) {}
  explicit TextCursor(const EncodedText& text)
      : converter_(Utf8Converter::open(text.bytes, text.charset)),
        piece_(without_bom(converter_ ? converter_->next() : std::string_view{})) {}
  TextCursor(const TextCursor&) = delete;
  TextCursor& operator=(const TextCursor&) = delete;

  // Some of the next bytes, valid until they are skipped. Empty only at the end.
  [[nodiscard]] std::string_view piece() {
    if (piece_.empty() && converter_) piece_ = converter_->next();
    return piece_;
  }
  // At most the size of piece().
  void skip(std::size_t count) { piece_.remove_prefix(count); }

  // The next byte, or `end`.
  [[nodiscard]] int peek() { return piece().empty() ? end : static_cast<unsigned char>(piece_[0]); }
  // Skips the next byte if it is this one.
  bool take(char byte) {
    if (!piece().starts_with(byte)) return false;
    skip(1);
    return true;
  }

 private:
  std::optional<Utf8Converter> converter_;
  std::string_view piece_;
};

}  // namespace usher::http
