#include "base/charset.hpp"

#include <unicode/ucnv.h>
#include <unicode/unistr.h>

#include <cstdint>

namespace usher {

std::optional<std::string> to_utf8(std::string_view bytes, const std::string& charset) {
  // ICU would take an unknown name for the name of a file.
  UErrorCode status = U_ZERO_ERROR;
  const char* name = ucnv_getAlias(charset.c_str(), 0, &status);
  if (name == nullptr || bytes.size() > INT32_MAX) return std::nullopt;
  const icu::UnicodeString text{bytes.data(), static_cast<std::int32_t>(bytes.size()), name};
  if (text.isBogus()) return std::nullopt;
  std::string utf8;
  text.toUTF8String(utf8);
  return utf8;
}

}  // namespace usher
