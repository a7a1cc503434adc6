// The rules for seats that hold in every file format: labels, categories, duplicates and limits.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/market/shows/seating/plan_layout.hpp"
#include "http/shows/imports/seat_import.hpp"

namespace usher::http {

using ImportStep = std::expected<void, Phrase>;

[[nodiscard]] std::unexpected<Phrase> error_in_line(std::size_t line, const Phrase& cause);
[[nodiscard]] std::unexpected<Phrase> too_many_seats(std::size_t line);

struct SeatEntry {
  std::size_t line = 0;
  std::string_view section;
  std::string_view row;
  std::string_view seat;
  std::string_view category;
  std::optional<Money> price = {};
  std::optional<double> x = {};  // default: next to the previous seat of its row
  std::optional<double> y = {};
  bool follows_aisle = false;  // without x
  SeatKind kind = SeatKind::ordinary;
  SeatIndex place = no_seat;
  bool lacks_columns = false;  // the file has neither categories nor prices
};

class SeatCollector {
 public:
  // The rules must outlive the collector.
  explicit SeatCollector(const ImportRules& rules) : rules_(rules) {}

  [[nodiscard]] ImportStep add(const SeatEntry& entry);
  // It moves with the section, if that has seats.
  [[nodiscard]] ImportStep add_area(std::size_t line, PlanArea<double> area,
                                    std::string_view section);
  [[nodiscard]] SeatImport finish() &&;

 private:
  using LabelIn = std::pair<std::uint32_t, std::string>;  // a section or a row; in lower case
  using Group = std::expected<std::uint32_t, Phrase>;

  [[nodiscard]] Group group_of(const SeatEntry& entry, std::string name);
  [[nodiscard]] Group add_group(const SeatEntry& entry, const std::string& name);
  [[nodiscard]] bool is_unsold_category(const std::string& name);
  [[nodiscard]] SeatMarks marks_in(const SeatPlan& plan) const;
  [[nodiscard]] std::string name_for(Money price) const;
  [[nodiscard]] std::string name_for_all() const;
  [[nodiscard]] const std::string& key_for(const std::string& name);  // valid until the next call

  const ImportRules& rules_;
  PlanDraft draft_;
  std::vector<Show::SeatGroup> groups_;
  std::vector<std::size_t> group_lines_;
  std::map<std::string, std::string> name_keys_;
  std::map<std::string, std::uint32_t> group_numbers_;  // by folded name
  std::map<std::string, std::uint32_t> section_numbers_;
  std::map<LabelIn, std::uint32_t> row_numbers_;
  std::map<LabelIn, std::size_t> seat_lines_;
  std::map<LabelIn, SeatKind> kinds_;      // of the seats that are not ordinary
  std::uint64_t seats_without_group_ = 0;  // they are never sold, and count in the first group
  bool has_float_labels_ = true;           // every seat is like "12.0"
};

}  // namespace usher::http
