// Season tickets: saving a season, its free seats, and holding them on all its nights.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/venues/season.hpp"
#include "actors/market/sales/checkout.hpp"

namespace usher {

// The caller has checked who asks. Rejected as invalid_season, with a field, unless its shows are
// the seller's, are published, and have the same plan and each of its categories.
Task<Season> save_season(Invocation call, UserId seller, Season season);

struct SeasonDates {
  UserId seller;
  Season season;
  std::vector<Seen<Show>> shows;  // one for each of the season's
};
// Rejected as not_found. One that is not on sale needs a caller who may see the sales.
Task<SeasonDates> read_season(Invocation call, UserId seller, SeasonId id);

// What is free on all nights.
struct SeasonSeats {
  std::string free_seats;                // see Availability
  std::vector<std::uint64_t> available;  // for each of the season's prices
};
Task<SeasonSeats> free_in_season(Invocation call, SeasonDates dates);
// What the nights of this category cost one by one.
[[nodiscard]] std::vector<Money> single_prices(const SeasonDates& dates,
                                               const std::string& category);

struct SeasonOrder {
  OrderId purchase;  // the IDs of the nights follow from it
  bool is_repeat = false;
  // Its tickets are those of any one show. Its guest counts as `counted_as` in each show.
  Checkout checkout;
  std::vector<UserId> counted_as = {};
  std::optional<AtCounter> counter = {};
};
// The orders of a purchase, one for each of the season's shows.
[[nodiscard]] std::vector<OrderId> night_ids(const Season& season, const OrderId& purchase);
// Holds the same places on every night, or on none. Answers with the last night.
Task<OrderRow> order_season(Invocation call, SeasonDates dates, SeasonOrder wanted);

}  // namespace usher
