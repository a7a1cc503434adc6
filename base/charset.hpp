// Converts the bytes of a file to UTF-8, with ICU.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct UConverter;  // ICU's

namespace usher {

// Converts piece by piece, because the whole text can be several times as large as its bytes.
class Utf8Converter {
 public:
  static constexpr std::size_t piece_units_max = 4096;  // UTF-16 code units

  // A byte order mark decides the encoding. Without one it is `charset`, an IANA name such as
  // "windows-1252", or UTF-8 if that is empty. nullopt if the charset is unknown. The bytes must
  // outlive the converter.
  [[nodiscard]] static std::optional<Utf8Converter> open(std::string_view bytes,
                                                         const std::string& charset);

  // Whole characters, valid until the next call. Empty at the end of the text.
  [[nodiscard]] std::string_view next();

  // The text has ended early, at bytes that are not valid in the encoding.
  [[nodiscard]] bool has_failed() const { return has_failed_; }
  [[nodiscard]] std::string_view encoding() const { return encoding_; }

 private:
  Utf8Converter(std::string_view bytes, UConverter* converter, std::string_view encoding);

  std::string_view rest_;
  std::unique_ptr<UConverter, void (*)(UConverter*)> converter_;  // null after the last piece
  std::string_view encoding_;
  char16_t lead_surrogate_ = 0;  // held back from the previous piece
  bool has_failed_ = false;
  std::string piece_;
};

}  // namespace usher
