#include "base/charset.hpp"

#include <unicode/ucnv.h>
#include <unicode/unistr.h>

#include <array>
#include <cstdint>
#include <utility>

namespace usher {

std::optional<std::string> to_utf8(std::string_view bytes, const std::string& charset) {
  auto converter = Utf8Converter::open(bytes, charset);
  if (!converter) return std::nullopt;
  std::string utf8;
  for (auto piece = converter->next(); !piece.empty(); piece = converter->next()) utf8 += piece;
  return utf8;
}

Utf8Converter::Utf8Converter(std::string_view bytes, UConverter* converter)
    : rest_(bytes), converter_(converter, ucnv_close) {}

std::optional<Utf8Converter> Utf8Converter::open(std::string_view bytes,
                                                 const std::string& charset) {
  // ICU would take an unknown name for the name of a file.
  UErrorCode status = U_ZERO_ERROR;
  const char* name = ucnv_getAlias(charset.c_str(), 0, &status);
  if (name == nullptr || bytes.size() > INT32_MAX) return std::nullopt;
  UConverter* converter = ucnv_open(name, &status);
  if (converter == nullptr) return std::nullopt;
  return Utf8Converter{bytes, converter};
}

std::string_view Utf8Converter::next() {
  if (!converter_) return {};
  std::array<char16_t, piece_units_max> units{};
  char16_t* end = units.data();
  if (lead_surrogate_ != 0) *end++ = std::exchange(lead_surrogate_, 0);
  const char* read = rest_.data();
  UErrorCode status = U_ZERO_ERROR;
  ucnv_toUnicode(converter_.get(), &end, units.data() + units.size(), &read, read + rest_.size(),
                 nullptr, /*flush=*/1, &status);
  rest_.remove_prefix(static_cast<std::size_t>(read - rest_.data()));
  if (status != U_BUFFER_OVERFLOW_ERROR)
    converter_.reset();
  else if (U16_IS_LEAD(end[-1]))
    lead_surrogate_ = *--end;
  piece_.clear();
  icu::UnicodeString{units.data(), static_cast<std::int32_t>(end - units.data())}.toUTF8String(
      piece_);
  return piece_;
}

}  // namespace usher
