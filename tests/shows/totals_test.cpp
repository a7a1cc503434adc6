// The running totals of a shard, for its shows and payees.
#include <doctest/doctest.h>

#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/ledger/totals/shard_totals.hpp"

namespace totals_test {

using namespace usher;

constexpr TimeMs new_year = 1'798'761'600'000;  // 2027
const ShowId gala = aligned_show_id(ShowId::mint(new_year, 7, 1).bytes());
const UserId theatre{"theatre"};

Entry sale_at(TimeMs at, PaymentMode mode = PaymentMode::live) {
  const EntrySource source{.payment = {},
                           .ticket = ticket_at(gala, 0),
                           .is_for_show = true,
                           .is_first = true,
                           .paid_at = at,
                           .tickets = 2};
  return {at,
          mode,
          theatre,
          source,
          {{LedgerAccount::charges, {100}}, {LedgerAccount::takings, {-100}}}};
}

// What a sale in every minute adds for the months of all time zones.
std::size_t bytes_for_months(TimeMs minutes, const UserId& payee) {
  ShardTotals totals;
  for (TimeMs minute = 0; minute < minutes; ++minute) {
    Entry sale = sale_at(new_year + minute * 60'000);
    sale.payee = payee;
    totals.add_for_venue(sale, 1, sale.at);
  }
  return totals.bytes() - ShardTotals{}.bytes();
}

TEST_CASE("the totals for the months of all time zones grow with the months, not with the sales") {
  constexpr TimeMs year_minutes = TimeMs{365} * 24 * 60;
  // A month begins at about 105 different moments around the world.
  CHECK(bytes_for_months(year_minutes, {}) < 12 * 105 * bytes_for_months(1, {}));
}

TEST_CASE("test money never counts as a live show's takings") {
  ShardTotals totals;
  totals.add(sale_at(new_year), 1);
  totals.add(sale_at(new_year, PaymentMode::test), 1);
  CHECK(totals.sales_of(gala, /*counts_tests=*/false).takings.minor == 100);
  CHECK(totals.sales_of(gala, /*counts_tests=*/true).takings.minor == 200);
  CHECK(totals.months_of(&theatre).size() == 2);
}

TEST_CASE("a show's totals stay small however long it sells") {
  ShardTotals totals;
  for (TimeMs minute = 0; minute < 20'000; ++minute) {
    Entry sale = sale_at(new_year + minute * 60'000);
    sale.payee = {};  // leaves out the seller's totals, which the next test bounds
    totals.add(sale, 1);
  }
  const ShowSales sales = totals.sales_of(gala, false);
  CHECK(sales.orders == 20'000);
  CHECK(sales.bucket_ms == 21'600'000);
  CHECK(sales.buckets.size() == 56);
  CHECK(sales.buckets.front().tickets == 720);
  CHECK(totals.bytes() - bytes_for_months(20'000, {}) < 20'000);
}

TEST_CASE("a seller's recent sales take a bounded space") {
  ShardTotals totals;
  for (TimeMs minute = 0; minute < 200'000; ++minute)
    totals.add(sale_at(new_year + minute * 60'000), 1);
  CHECK(totals.bytes() - bytes_for_months(200'000, theatre) < 270'000);
}

TEST_CASE("a seller's recent sales are summed by day, and older ones are forgotten") {
  constexpr DurationMs day_ms = 86'400'000;
  ShardTotals totals;
  for (TimeMs day = 0; day < 400; ++day) totals.add(sale_at(new_year + day * day_ms), 1);
  const TimeMs last = new_year + 399 * day_ms;
  totals.add(sale_at(last + 900'000), 1);
  totals.add(sale_at(last, PaymentMode::test), 1);
  const std::vector starts{new_year, last - 29 * day_ms, last, last + 900'000};
  std::vector<std::uint64_t> tickets;
  for (const SalesBucket& each : totals.recent_sales_of(theatre, starts, /*counts_tests=*/false))
    tickets.push_back(each.tickets);
  CHECK(tickets == std::vector<std::uint64_t>{2 * 2, 2 * 29, 2, 2});
  CHECK(totals.recent_sales_of(UserId{"other"}, starts, /*counts_tests=*/true).empty());
}

TEST_CASE("a month ends at midnight in UTC, and an entry can be taken back") {
  ShardTotals totals;
  totals.add(sale_at(new_year - 1), 1);
  totals.add(sale_at(new_year), 1);
  totals.add(sale_at(new_year), -1);
  const auto months = totals.months_of(nullptr);
  REQUIRE(months.size() == 2);
  CHECK(months[0].month == 202'612);
  CHECK(months[0].count == 1);
  CHECK(months[1].sales.empty());
}

}  // namespace totals_test
