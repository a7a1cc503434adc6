// The body that creates or edits a show.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "http/core/form.hpp"

namespace usher::http {

struct ShowForm {
  Show::Details details;
  std::vector<Show::Category> categories;
  std::vector<Show::Rename> renames = {};  // from the categories' `formerName`
  std::vector<TimeMs> dates = {};          // of a new production

  [[nodiscard]] Show::Edit edit_by(const UserId& seller) const;
};

// For takes(). The functions below read them.
extern const AnyForm& show_fields;
extern const AnyForm& production_fields;
extern const AnyForm& date_fields;

[[nodiscard]] PriceGrid price_grid(const ValidationLimits& limits);

// In an edit, absent fields keep their values from `current`, and times keep their local reading.
// Times of the sale that are after `now` move with the start. `zone` is for a new show whose form
// names none.
[[nodiscard]] Validated<ShowForm> read_show_form(const Body& body, const Show::State* current,
                                                 TimeMs now = 0, std::string_view zone = {});
// As an edit of `source` that needs a new start. The sale's times move with it.
[[nodiscard]] Validated<ShowForm> read_copy_form(const Body& body, const Show::State& source);
// Its times are minutes before or after each date's start. Only a new one has `dates`.
[[nodiscard]] Validated<ShowForm> read_production_form(const Body& body, const Show::State* model,
                                                       TimeMs now, std::string_view zone = {});
// The field `dates`, for a production with these details.
[[nodiscard]] Validated<std::vector<TimeMs>> read_dates(const Body& body,
                                                        const Show::Details& model, TimeMs now);

}  // namespace usher::http
