#include "base/charset.hpp"

#include <unicode/ucnv.h>
#include <unicode/unistr.h>

#include <array>
#include <cstdint>
#include <utility>

namespace usher {

Utf8Converter::Utf8Converter(std::string_view bytes, UConverter* converter,
                             std::string_view encoding)
    : rest_(bytes), converter_(converter, ucnv_close), encoding_(encoding) {}

std::optional<Utf8Converter> Utf8Converter::open(std::string_view bytes,
                                                 const std::string& charset) {
  if (bytes.size() > INT32_MAX) return std::nullopt;
  UErrorCode status = U_ZERO_ERROR;
  const char* name = ucnv_detectUnicodeSignature(
      bytes.data(), static_cast<std::int32_t>(bytes.size()), nullptr, &status);
  // ucnv_open would take an unknown name for the name of a file.
  if (name == nullptr)
    name = ucnv_getAlias(charset.empty() ? "UTF-8" : charset.c_str(), 0, &status);
  UConverter* converter = name == nullptr ? nullptr : ucnv_open(name, &status);
  if (converter == nullptr) return std::nullopt;
  ucnv_setToUCallBack(converter, UCNV_TO_U_CALLBACK_STOP, nullptr, nullptr, nullptr, &status);
  const char* iana_name = ucnv_getStandardName(name, "IANA", &status);
  return Utf8Converter{bytes, converter, iana_name == nullptr ? name : iana_name};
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
  has_failed_ = status != U_BUFFER_OVERFLOW_ERROR && U_FAILURE(status) != 0;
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
