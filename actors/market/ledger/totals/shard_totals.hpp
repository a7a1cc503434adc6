// The running totals of one shard: by payee and month, for the shop, and by show. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/market/ledger/totals/month_totals.hpp"
#include "actors/market/ledger/totals/show_sales.hpp"

namespace usher {

class ShardTotals {
 public:
  // A sign of -1 takes back an entry that was added.
  void add(const Entry& entry, std::int64_t sign);
  void add_admissions(const ShowId& show, std::int64_t count) { shows_[show].admitted += count; }

  // Of the whole shop if `payee` is null.
  [[nodiscard]] std::vector<MonthTotals> months_of(const UserId* payee) const;
  // Those after `after` with a payable or a receivable balance here, in order.
  [[nodiscard]] std::vector<PayeeBalance> unpaid_payees(PaymentMode mode, const std::string& after,
                                                        std::size_t limit) const;
  [[nodiscard]] ShowSales sales_of(const ShowId& show, bool counts_tests) const;
  [[nodiscard]] std::size_t bytes() const;  // an estimate

 private:
  struct Month {
    std::int64_t count = 0;
    Balances sales;
    Balances other;
  };
  using Months = std::map<std::pair<std::int64_t, PaymentMode>, Month>;

  struct Bucket {
    std::int64_t tickets = 0;
    std::int64_t takings = 0;
    void add(const Bucket& more);
  };
  // The buckets widen as the sale goes on, so their number is bounded.
  struct Takings {
    std::int64_t orders = 0;
    Balances money;
    DurationMs bucket_ms = 1'000;
    std::map<TimeMs, Bucket> buckets;
    void add(TimeMs at, const Bucket& more);
  };
  struct ShowTotals {
    std::int64_t admitted = 0;
    std::array<Takings, 2> takings;  // of live money, and of test money
  };

  std::map<std::string, Months> payees_;
  Months shop_;
  std::unordered_map<ShowId, ShowTotals> shows_;
  std::size_t payee_months_ = 0;
};

}  // namespace usher
