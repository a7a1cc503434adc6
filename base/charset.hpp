// Converts text from other encodings.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct UConverter;  // ICU's

namespace usher {

// `charset` is an IANA name such as "windows-1252". nullopt if it is unknown. Invalid sequences
// become U+FFFD or U+001A.
[[nodiscard]] std::optional<std::string> to_utf8(std::string_view bytes,
                                                 const std::string& charset);

// Like to_utf8, but piece by piece, because the whole text can be several times as large as its
// bytes.
class Utf8Converter {
 public:
  static constexpr std::size_t piece_units_max = 4096;  // UTF-16 code units

  // nullopt if the charset is unknown. The bytes must outlive the converter.
  [[nodiscard]] static std::optional<Utf8Converter> open(std::string_view bytes,
                                                         const std::string& charset);

  // Whole characters, valid until the next call. Empty at the end of the text.
  [[nodiscard]] std::string_view next();

 private:
  Utf8Converter(std::string_view bytes, UConverter* converter);

  std::string_view rest_;
  std::unique_ptr<UConverter, void (*)(UConverter*)> converter_;  // null after the last piece
  char16_t lead_surrogate_ = 0;  // held back from the previous piece
  std::string piece_;
};

}  // namespace usher
