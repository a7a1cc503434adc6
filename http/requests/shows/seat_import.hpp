// Reads the seats of a show from a CSV file or a pretix seating plan (docs/shows.md). Pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "http/requests/shows/seat_file.hpp"
#include "http/requests/validation.hpp"

namespace usher::http {

struct ImportRules {
  ValidationLimits limits;
  std::vector<Show::Category> categories;  // the show's
  bool allows_unpriced = false;            // new categories without a price, for a preview
};

struct ImportedSeats {
  SeatPlan plan;
  std::vector<Show::SeatGroup> groups;  // one for each category of the plan
};

// The error names the line and the cause.
using SeatImport = tl::expected<ImportedSeats, std::string>;

// To UTF-8, by the byte order mark or else by `charset`. If that is empty or UTF-8, a file that is
// not UTF-8 counts as Windows-1252.
[[nodiscard]] tl::expected<std::string, std::string> decode_seat_file(std::string bytes,
                                                                      std::string charset);
// Both take UTF-8.
[[nodiscard]] SeatImport import_csv(std::string_view text, const ImportRules& rules);
[[nodiscard]] SeatImport import_pretix(std::string_view text, const ImportRules& rules);

}  // namespace usher::http
