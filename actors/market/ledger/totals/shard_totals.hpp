// The running totals of one shard: by payee and month, for the shop, and by show. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/ledger/totals/month_totals.hpp"
#include "actors/market/ledger/totals/show_sales.hpp"
#include "actors/runtime/codec/forms.hpp"

namespace usher {

class ShardTotals {
 public:
  // A sign of -1 takes back an entry that was added.
  // `local_at` is its time in a venue's books, if that differs.
  void add(const Entry& entry, std::int64_t sign, std::optional<TimeMs> local_at = {});
  // An entry that only a venue's books have.
  void add_for_venue(const Entry& entry, std::int64_t sign, TimeMs at);
  void add_admissions(const ShowId& show, std::int64_t count) { shows_[show].admitted += count; }

  // Of the whole shop if `payee` is null.
  [[nodiscard]] std::vector<MonthTotals> months_of(const UserId* payee) const;
  // The same for the months of a time zone, with the entries of a venue's books.
  [[nodiscard]] std::vector<MonthTotals> local_months_of(const UserId* payee,
                                                         const std::string& zone) const;
  // Those after `after` with a payable or a receivable balance here, in order.
  [[nodiscard]] std::vector<PayeeBalance> unpaid_payees(PaymentMode mode, const std::string& after,
                                                        std::size_t limit) const;
  [[nodiscard]] ShowSales sales_of(const ShowId& show, bool counts_tests) const;
  // One bucket for each of the ascending `starts`, which are whole quarters of an hour. The last
  // has no end. Resales do not count.
  [[nodiscard]] std::vector<SalesBucket> recent_sales_of(const UserId& payee,
                                                         std::span<const TimeMs> starts,
                                                         bool counts_tests) const;
  [[nodiscard]] std::size_t bytes() const;  // an estimate

  bool operator==(const ShardTotals&) const = default;
  friend auto fields(As<ShardTotals> auto& x) {
    return std::tie(x.payees_, x.shop_, x.shows_, x.payee_months_, x.recent_, x.periods_);
  }

 private:
  struct Month {
    std::int64_t count = 0;
    Balances sales;
    Balances other;
    void add(const Entry& entry, std::int64_t sign);
    bool operator==(const Month&) const = default;
  };
  using Months = std::map<std::pair<std::int64_t, PaymentMode>, Month>;
  [[nodiscard]] static std::vector<MonthTotals> rows_of(const Months& months);

  struct Bucket {
    std::int64_t tickets = 0;
    std::int64_t takings = 0;
    void add(const Bucket& more);
    bool operator==(const Bucket&) const = default;
  };
  // The buckets widen as the sale goes on, so their number is bounded.
  struct Takings {
    std::int64_t orders = 0;
    Balances money;
    DurationMs bucket_ms = 1'000;
    std::map<TimeMs, Bucket> buckets;
    void add(TimeMs at, const Bucket& more);
    // The buckets do not count, because their width can depend on the order of the entries.
    bool operator==(const Takings& other) const {
      return orders == other.orders && money == other.money;
    }
  };
  struct ShowTotals {
    std::int64_t admitted = 0;
    std::array<Takings, 2> takings;  // of live money, and of test money
    bool operator==(const ShowTotals&) const = default;
  };

  std::map<std::string, Months> payees_;
  Months shop_;
  std::map<ShowId, ShowTotals> shows_;
  std::size_t payee_months_ = 0;
  // By payee, for live and test money, and by the quarter of an hour in which they were paid. That
  // unit fits the days of every time zone.
  std::map<std::string, std::array<std::map<TimeMs, Bucket>, 2>> recent_;
  // By payee, with the shop under the empty name, and by a time within the period: a quarter of an
  // hour where some time zone begins a month, and otherwise the rest of the month.
  std::map<std::string, Months> periods_;
};

}  // namespace usher
