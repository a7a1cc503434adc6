// Shows and their sales as JSON.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

struct ShowView {
  const ShowId& id;
  const Show::State& show;
  const Availability* availability;  // null: the counts are left out
  const Currency& currency;
  TimeMs now;
  bool is_sold_out = false;              // used if there is no availability
  bool is_for_member = false;            // who sees hidden categories
  const Voucher::State* code = nullptr;  // which the visitor has entered
  bool has_other_dates = false;          // in a list that has one row for each production

  // The indexes of the categories that the reader sees. Hidden ones come last, so that the others
  // have the same positions for everybody.
  [[nodiscard]] std::vector<std::size_t> categories() const { return seen(/*are_extras=*/false); }
  [[nodiscard]] std::vector<std::size_t> seen(bool are_extras) const;
  // The category's name, or hidden_label() if the reader does not see it.
  [[nodiscard]] std::string name_of(std::size_t category) const;
  // Free places that the reader can order. Needs the availability.
  [[nodiscard]] std::uint64_t available() const;

  // Zero for a category that is newer than the availability.
  [[nodiscard]] QuotaCounts counts_of(std::size_t category) const;
};

// What a public seating plan calls a hidden category.
[[nodiscard]] inline std::string hidden_label(std::size_t category) {
  return "(hidden " + std::to_string(category) + ')';
}

// Every place is free, unless its mark takes it off sale. The categories still count those.
[[nodiscard]] Availability availability_of_draft(const Show::State& show);

// Of the large file. It changes with the picture.
[[nodiscard]] std::string picture_path(const ShowId& id, const StoredPicture& picture,
                                       bool is_production = false);

void write_show(JsonWriter& json, const ShowView& view);
// Fields that a production has too.
void write_picture(JsonWriter& json, const std::string& path);
void write_description_html(JsonWriter& json, const Show::Details& details);
void write_sale_rules(JsonWriter& json, const ShowView& view);
void write_categories(JsonWriter& json, const ShowView& view);  // and extras
// These need the availability.
void write_sales_totals(JsonWriter& json, const ShowView& view, const ShowSales& sales);
[[nodiscard]] std::string show_sales_json(const ShowView& view, const ShowSales& sales);

}  // namespace usher::http
