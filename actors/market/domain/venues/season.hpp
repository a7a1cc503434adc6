// The same seat on a set of dates, at one price.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"

namespace usher {

struct CategoryPrice {
  std::string category;
  Money price;  // with fees and tax
  bool operator==(const CategoryPrice&) const = default;
};

struct Season {
  static constexpr std::size_t nights_min = 2;
  static constexpr std::size_t nights_max = 30;

  SeasonId id;
  std::string name;
  std::string description = {};
  bool is_on_sale = true;                  // otherwise only staff sell it
  std::vector<ShowId> shows = {};          // sorted
  std::vector<CategoryPrice> prices = {};  // of one seat for all nights
  TimeMs renewals_opened_at = 0;           // the IDs of all renewals have this time
  bool operator==(const Season&) const = default;
};

}  // namespace usher
