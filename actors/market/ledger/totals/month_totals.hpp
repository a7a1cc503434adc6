// The ledger's sums for one month.
#pragma once

#include <cstdint>
#include <vector>

#include "actors/market/domain/sales/ledger.hpp"

namespace usher {

// The year times 100 plus the month, in UTC: 202712.
[[nodiscard]] std::int64_t month_of(TimeMs time);

struct MonthTotals {
  std::int64_t month = 0;
  PaymentMode mode = PaymentMode::live;
  std::int64_t count = 0;           // of paid orders
  std::vector<Posting> sales = {};  // what they posted
  std::vector<Posting> other = {};  // late money, payouts and the gateway's costs
};

// What is posted for a payee, in one shard or in all.
struct PayeeBalance {
  UserId payee;
  Money payable;
  Money receivable;
};

// Several months added up.
struct LedgerSums {
  std::int64_t count = 0;
  Balances sales;
  Balances all;

  void add(const MonthTotals& month) {
    count += month.count;
    sales.add(month.sales);
    all.add(month.sales);
    all.add(month.other);
  }
};

}  // namespace usher
