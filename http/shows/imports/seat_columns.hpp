// What the columns of a CSV file of seats mean (docs/reference/shows.md). Pure.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/phrase.hpp"

namespace usher::http {

// `kind` is read only from a column that the seller maps, so that no existing file changes.
enum class SeatField : std::size_t { section, row, seat, category, price, x, y, kind };
inline constexpr std::array<std::string_view, 8> seat_field_names = {
    "section", "row", "seat", "category", "price", "x", "y", "kind"};

template <class Value>
using PerSeatField = std::array<std::optional<Value>, seat_field_names.size()>;

// The seller's choice of a title for each field. Empty: no column. nullopt: found by its name.
using ColumnMapping = PerSeatField<std::string>;

// What the seller is told about a header.
struct SeatColumns {
  static constexpr std::size_t listed_max = 256;       // in each list
  static constexpr std::size_t title_bytes_max = 100;  // longer titles are cut

  std::vector<std::string> titles;  // a column without one is "Column 3"
  ColumnMapping used;
  std::vector<std::string> ignored;
  std::size_t ignored_count = 0;
};

// One reading of a line as the header.
class SeatHeader {
 public:
  // A standard name always wins over an alias. Aliases are used if the standard names are not
  // enough, so a file that has them imports alike whatever its other columns are called. The
  // exception is the section: see with_other_section().
  SeatHeader(const std::vector<std::string>& cells, const ColumnMapping& mapping);

  // Why seats cannot be read with this header. Empty if they can. Without a category or a price,
  // another column may be meant as one, which only a preview can show.
  [[nodiscard]] Phrase fault(bool is_preview = false) const;
  [[nodiscard]] bool lacks_categories() const {
    return !has(SeatField::category) && !has(SeatField::price);
  }
  // A column such as "Level", whose value stands before the section's.
  [[nodiscard]] std::optional<std::size_t> level() const { return level_; }
  // Whether it has every required and every mapped column. It may still have a fault.
  [[nodiscard]] bool is_complete() const;
  [[nodiscard]] bool needs_aliases() const { return needs_aliases_; }
  [[nodiscard]] std::size_t field_count() const;
  [[nodiscard]] std::size_t width() const { return titles_.size(); }
  [[nodiscard]] bool has(SeatField field) const { return place_of(field).has_value(); }
  [[nodiscard]] std::optional<std::size_t> place_of(SeatField field) const {
    return places_[static_cast<std::size_t>(field)];
  }
  [[nodiscard]] SeatColumns columns() const;

  // A column such as "Area" may or may not be the section or a part of it. Returns the other
  // reading, to try if the file cannot be imported with this one.
  [[nodiscard]] std::optional<SeatHeader> with_other_section() const;

 private:
  void use_mapping(const ColumnMapping& mapping);
  [[nodiscard]] bool is_used(std::size_t place) const;

  std::vector<std::string> titles_;
  PerSeatField<std::size_t> places_ = {};
  std::optional<std::size_t> doubtful_section_;
  std::optional<std::size_t> level_;
  std::optional<std::size_t> doubtful_level_;
  bool has_refused_categories_ = false;  // the seller has mapped no column to them
  std::optional<std::string> missing_;   // a mapped title
  std::optional<std::string> repeated_;  // the second title for one field
  bool needs_aliases_ = false;
};

}  // namespace usher::http
