// The translations of one language.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace usher {

struct Catalogue {
  using Texts = std::map<std::string, std::string, std::less<>>;

  Texts messages;  // of mail and PDFs
  Texts phrases;   // by their IDs (base/phrase.hpp)
  Texts codes;     // by error code, for the errors that have no phrase
};

[[nodiscard]] const Catalogue* catalogue_of(std::string_view language);  // null if there is none

// One JSON object with the files of catalogues/ by language. CMake generates it.
extern const std::string_view catalogues_json;

}  // namespace usher
