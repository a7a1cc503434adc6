// The codes of countries.
#include <unicode/locid.h>

#include "actors/market/language/language.hpp"

namespace usher {

bool is_iso_country(std::string_view code) {
  for (const char* const* each = icu::Locale::getISOCountries(); *each; ++each)
    if (code == *each) return true;
  return code == "XK";  // Kosovo, which ISO has not assigned
}

}  // namespace usher
