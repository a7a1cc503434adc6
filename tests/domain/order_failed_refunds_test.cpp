// Refunds from the gateway's dashboard that the buyer's bank has sent back.
#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

#include "actors/market/domain/sales/chain.hpp"
#include "tests/domain/booked_sale.hpp"

namespace order_failed_refunds_test {
namespace {

using namespace usher;
using namespace usher::test;
using namespace usher::test::booked_sale;
using booked_sale::Payouts;  // not usher::Payouts

RefundReport made(std::int64_t amount, TimeMs at) {
  RefundReport report{"re_" + std::to_string(at), {}, Refund::Status::succeeded, Money{amount}};
  report.at = at;
  return report;
}

RefundReport failed(std::int64_t amount, TimeMs at, std::optional<TimeMs> failed_at) {
  RefundReport report = made(amount, at);
  report.status = Refund::Status::failed;
  report.failed_at = failed_at;
  return report;
}

void list(Sale& sale, std::vector<RefundReport> refunds) {
  sale.run(Order::Observe{payment(1), Endpoint::list_refunds, RefundsReport{std::move(refunds)}});
}

// What the gateway listed at that time.
std::vector<RefundReport> as_of(const std::vector<RefundReport>& history, TimeMs time) {
  std::vector<RefundReport> listed;
  for (const RefundReport& each : history)
    if (each.at.value() <= time)
      listed.push_back(each.failed_at.value_or(0) > time ? made(each.amount.minor, each.at.value())
                                                         : each);
  return listed;
}

TEST_CASE("failed dashboard refunds end the same, however much of them the order has missed") {
  struct Case {
    const char* name;
    std::vector<RefundReport> history;
    std::int64_t owed;  // the ticket is taken back exactly if something is owed
  };
  const std::vector<Case> cases{
      {"the whole price", {failed(10'000, 1, 2)}, 10'000},
      {"a part", {failed(4'000, 1, 2)}, 0},
      {"two parts that both fail", {failed(4'000, 1, 3), failed(6'000, 2, 4)}, 10'000},
      {"two parts of which the first fails", {failed(4'000, 1, 3), made(6'000, 2)}, 4'000},
      {"two parts of which the last fails", {made(4'000, 1), failed(6'000, 2, 3)}, 6'000},
      {"a half and its repeat", {failed(5'000, 1, 2), made(5'000, 3)}, 0},
      {"a half that fails twice", {failed(5'000, 1, 2), failed(5'000, 3, 4)}, 0},
      {"a repeat and the other half",
       {failed(5'000, 1, 2), failed(5'000, 3, 5), made(5'000, 4)},
       5'000}};
  constexpr TimeMs end = 5;
  for (const Case& each : cases)
    for (TimeMs seen_until = 0; seen_until <= end; ++seen_until) {
      INFO(std::string{each.name} << ", seen until " << seen_until);
      Sale sale{Payouts::held};
      for (TimeMs time = 1; time <= seen_until; ++time) list(sale, as_of(each.history, time));
      list(sale, each.history);
      CHECK(sale.credit(owed) == each.owed);
      CHECK(sale.tickets == (each.owed == 0 ? 1 : 0));
      const Order::State before = sale.order;
      list(sale, each.history);
      CHECK(sale.order == before);
    }
}

TEST_CASE("without its time, a failure is taken to precede the next refund") {
  Sale sale{Payouts::held};
  list(sale, {failed(4'000, 1, std::nullopt), made(6'000, 2)});
  CHECK(sale.credit(owed) == 0);
  CHECK(sale.tickets == 1);
}

TEST_CASE("a failed refund that the order had missed does not add up with what came after it") {
  Sale sale{Payouts::held};
  std::vector<RefundReport> listed{failed(5'000, 1, 2)};
  SUBCASE("a refund of the shop's") {
    auto request = sale.request();
    request.amount = Money{5'000};
    sale.run(request);
    sale.refund_is(Refund::Status::succeeded);
    listed.push_back(made(5'000, 3));
    listed.back().reference = sale.last().reference;
    listed.back().id = sale.last().id;
  }
  SUBCASE("a chargeback") { sale.dispute_is(Dispute::Status::lost, 5'000); }
  list(sale, listed);
  CHECK(sale.credit(owed) == 0);
  CHECK(sale.tickets == 1);
}

TEST_CASE("an earlier dispute that was won does not turn the debt back into the ticket") {
  Sale sale{Payouts::held};
  sale.dispute_is(Dispute::Status::won, 10'000);
  list(sale, {made(10'000, 1)});
  list(sale, {failed(10'000, 1, 2)});
  CHECK(sale.credit(owed) == 10'000);
  CHECK_FALSE(is_paid_again(sale.order, seat(0)));
}

TEST_CASE("a part that failed earlier does not keep a won appeal from giving the ticket back") {
  Sale sale{Payouts::held};
  list(sale, {failed(4'000, 1, 2)});
  sale.dispute_is(Dispute::Status::lost, 10'000);
  sale.dispute_is(Dispute::Status::won, 10'000);
  CHECK(is_paid_again(sale.order, seat(0)));
}

}  // namespace
}  // namespace order_failed_refunds_test
