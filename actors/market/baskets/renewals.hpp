// Reserving a season's seats for those who had them in the season before.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/baskets/seasons.hpp"

namespace usher {

struct WantedRenewals {
  static constexpr std::size_t orders_at_once = 25;  // of the former season's night, in one call
  static constexpr std::size_t attempts_max = 20;    // for one holder, while a seat is taken

  SeasonId from;
  TimeMs pay_by = 0;
  std::optional<std::string> after = {};
};

struct Renewals {
  struct Failed {
    OrderId order;  // of the former season
    Refusal why;
  };
  std::size_t reserved = 0;  // also by an earlier call
  std::vector<Failed> failed = {};
  std::optional<std::string> next = {};
};

// For a member who may manage shows. A repeat finds the reservations that it has made.
Task<Renewals> reserve_renewals(Invocation call, SeasonDates dates, WantedRenewals wanted);

}  // namespace usher
