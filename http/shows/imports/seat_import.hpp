// Reads the seats of a show from a CSV file or a pretix seating plan (docs/reference/shows.md).
// Pure.
#pragma once

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "http/core/validation.hpp"
#include "http/shows/imports/number_gaps.hpp"
#include "http/shows/imports/seat_columns.hpp"
#include "http/shows/imports/seat_file.hpp"
#include "http/shows/imports/text_cursor.hpp"

namespace usher::http {

struct ImportRules {
  ValidationLimits limits;
  std::vector<Show::Category> categories;  // the show's
  bool allows_unpriced = false;            // new categories without a price, for a preview
  ColumnMapping columns = {};
  AisleChoice aisles = {};
  std::vector<std::string> unsold_categories = {};  // of the file: their seats are never sold
  // It comes from the hall editor: see PlanDraft::is_drawn. Its seats may have a kind and a place,
  // and its rows may lack a label.
  bool is_drawn = false;
};

struct ImportedSeats {
  static constexpr std::size_t gaps_listed_max = 100;

  SeatPlan plan;
  std::vector<Show::SeatGroup> groups;      // one for each category of the plan
  std::vector<SeatIndex> gaps = {};         // the first number gaps that have no aisle
  std::size_t gap_count = 0;                // all of them
  std::optional<SeatColumns> columns = {};  // of a CSV file
  SeatMarks marks = {};
};

// The error names the line and the cause.
using SeatImport = std::expected<ImportedSeats, Phrase>;

// Checks that the file is text in the encoding of its byte order mark, or else in `charset`, or
// else in UTF-8. The importers convert the text as they read it.
[[nodiscard]] std::expected<EncodedText, Phrase> decode_seat_file(std::string bytes,
                                                                  std::string charset);
[[nodiscard]] SeatImport import_csv(const EncodedText& text, const ImportRules& rules);
[[nodiscard]] SeatImport import_pretix(const EncodedText& text, const ImportRules& rules);

// The columns of the most likely header, even if the file cannot be imported.
[[nodiscard]] std::expected<SeatColumns, Phrase> columns_of_csv(const EncodedText& text,
                                                                const ColumnMapping& mapping);

}  // namespace usher::http
