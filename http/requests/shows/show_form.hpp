// The body that creates or edits a show.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "http/requests/validation.hpp"

namespace usher::http {

struct ShowForm {
  static constexpr std::size_t name_length_max = 200;  // characters of venue, address and organizer
  static constexpr std::size_t description_length_max = 5'000;
  static constexpr std::uint64_t waiting_room_default = 500;
  static constexpr std::uint64_t offer_minutes_max = 7 * 24 * 60;
  static constexpr std::uint64_t resale_cap_percent_max = 1'000;

  Show::Details details;
  std::vector<Show::Category> categories;
};

// In an edit, absent fields keep their values from `current`, and times keep their local reading.
[[nodiscard]] Validated<ShowForm> read_show_form(std::string_view json, const Show::State* current,
                                                 const ValidationLimits& limits);

}  // namespace usher::http
