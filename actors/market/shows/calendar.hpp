// A show as an iCalendar file (RFC 5545).
#pragma once

#include <string>
#include <string_view>

#include "actors/market/shows/show_summary.hpp"

namespace usher {

// `url` is the show's page, or empty. `description` is plain text.
[[nodiscard]] std::string calendar_of(const ShowSummary& show, std::string_view url,
                                      std::string_view description);

}  // namespace usher
