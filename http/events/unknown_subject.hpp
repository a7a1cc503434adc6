// The error for a text that is neither a subject nor a pattern of subjects.
#pragma once

#include <string_view>

#include "base/phrase.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {

[[nodiscard]] inline Phrase unknown_subject(std::string_view text) {
  return phrase("There is no subject {0}. Use one such as ticket:created, ticket:* or *",
                quoted_cell(text));
}

}  // namespace usher::http
