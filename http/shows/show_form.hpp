// The body that creates or edits a show.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "http/core/validation.hpp"

namespace usher::http {

struct ShowForm {
  static constexpr std::size_t name_length_max = 200;  // characters of venue, address and organizer
  static constexpr std::size_t description_length_max = 5'000;
  static constexpr std::uint64_t waiting_room_default = 500;
  static constexpr std::uint64_t offer_minutes_max = 7 * 24 * 60;
  static constexpr std::uint64_t resale_cap_percent_max = 1'000;
  static constexpr std::uint64_t return_hours_max = 8'760;             // a year
  static constexpr std::uint64_t relative_minutes_max = 30 * 24 * 60;  // of a production's times

  Show::Details details;
  std::vector<Show::Category> categories;
  std::vector<Show::Rename> renames = {};  // from the categories' `formerName`
  std::vector<TimeMs> dates = {};          // of a new production

  [[nodiscard]] Show::Edit edit_by(const UserId& seller) const;
};

[[nodiscard]] PriceGrid price_grid(const ValidationLimits& limits);

// In an edit, absent fields keep their values from `current`, and times keep their local reading.
// Times of the sale that are after `now` move with the start. `zone` is for a new show whose form
// names none.
[[nodiscard]] Validated<ShowForm> read_show_form(const JsonValue& body, const Show::State* current,
                                                 const ValidationLimits& limits, TimeMs now = 0,
                                                 std::string_view zone = {});
// As an edit of `source` that needs a new start. The sale's times move with it.
[[nodiscard]] Validated<ShowForm> read_copy_form(const JsonValue& body, const Show::State& source,
                                                 const ValidationLimits& limits);
// Its times are minutes before or after each date's start. Only a new one has `dates`.
[[nodiscard]] Validated<ShowForm> read_production_form(const JsonValue& body,
                                                       const Show::State* model,
                                                       const ValidationLimits& limits, TimeMs now,
                                                       std::string_view zone = {});
// The field `dates`, for a production with these details.
[[nodiscard]] Validated<std::vector<TimeMs>> read_dates(const JsonValue& body,
                                                        const Show::Details& model, TimeMs now);

}  // namespace usher::http
