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
  for (TimeMs minute = 0; minute < 20'000; ++minute)
    totals.add(sale_at(new_year + minute * 60'000), 1);
  const ShowSales sales = totals.sales_of(gala, false);
  CHECK(sales.orders == 20'000);
  CHECK(sales.bucket_ms == 21'600'000);
  CHECK(sales.buckets.size() == 56);
  CHECK(sales.buckets.front().tickets == 720);
  CHECK(totals.bytes() < 20'000);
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
