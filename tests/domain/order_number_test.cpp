#include "actors/market/domain/sales/order_number.hpp"

#include <doctest/doctest.h>

#include <set>

namespace order_number_test {

using namespace usher;

TEST_CASE("an order's number is the time at which its ID was drawn") {
  const OrderId id = OrderId::draw(1'799'482'139'057'199, 7, 12'345);
  CHECK(OrderNumber::of(id).text() == "48213-90571");
  CHECK(OrderNumber::of(OrderId::draw(1'799'000'000'000'100, 7, 0)).text() == "00000-00001");
}

TEST_CASE("orders that are a tenth of a millisecond apart have different numbers") {
  std::set<std::string> numbers;
  for (std::int64_t step = 0; step < 25'000; ++step)
    numbers.insert(OrderNumber::of(OrderId::draw(1'799'482'139'000'000 + 100 * step, 7, 0)).text());
  CHECK(numbers.size() == 25'000);
}

TEST_CASE("a number is read as people type it, and nothing else is") {
  for (const char* typed : {"48213-90571", "4821390571", " #482 139 0571 ", "48213\u201190571",
                            "48213\u00a090571", "48213.90571"})
    CHECK(OrderNumber::parse(typed) == OrderNumber{482'139, 571});
  for (const char* typed : {"", "48213-9057", "48213-905712", "K7Q2-M9XD", "48213-9057l", "-"})
    CHECK_FALSE(OrderNumber::parse(typed));
}

}  // namespace order_number_test
