// What a show has sold.
#pragma once

#include <cstdint>
#include <vector>

#include "actors/market/domain/money.hpp"
#include "base/ids.hpp"

namespace usher {

struct SalesBucket {
  TimeMs from = 0;
  std::uint64_t tickets = 0;
  Money takings;
};

struct ShowSales {
  static constexpr std::int64_t buckets_max = 120;
  static constexpr std::int64_t recent_days_kept = 32;  // of all of a seller's sales
  std::uint64_t orders = 0;                             // paid
  std::uint64_t checked_in = 0;
  Money takings;  // paid, less lost disputes and refunds, also those still owed
  Money refunded;
  DurationMs bucket_ms = 0;
  std::vector<SalesBucket> buckets;  // by time of payment, without gaps; returns are left out
};

}  // namespace usher
