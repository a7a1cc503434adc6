// Golden files of orders for shows and of waiting lists.
#include <doctest/doctest.h>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/shows/waiter.hpp"
#include "tests/codec/samples.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace show_order_test {

using namespace usher;
using namespace usher::test;

std::filesystem::path folder() {
  return testing::source_folder() / "tests/codec/golden/show_orders";
}

TEST_CASE("an order for a show keeps its stored form") {
  const Order::Event placed = Order::Placed{{sample_ticket, "Fête", Money{1'999}, 3},
                                            sample_buyer,
                                            sample_time,
                                            sample_deadline,
                                            sample_seats,
                                            OrderedResale{sample_seller, {"reseller"}, true}};
  const NewRecord record = encode(placed);
  check_golden(folder() / "order_placed_v2.hex", golden_text(record));
  CHECK((decode_event<Order>(record.type, record.schema, record.payload) == placed));

  Order::State order = Order::evolve(nullptr, placed);
  order.resold = {sample_sold_on};
  order.is_called_off = true;
  check_golden(folder() / "order_v4.hex", "state\n" + to_lines(encode_state(order)));
  CHECK((decode_state<Order>(encode_state(order)) == order));
}

TEST_CASE("a place on a waiting list keeps its stored form") {
  const Waiter::Wish wish{sample_seats.id, sample_buyer, 2, 3, 400};
  std::set<std::string> read;
  check_golden_event<Waiter>(folder(), "waiter_joined", Waiter::Joined{wish}, read);
  check_golden_event<Waiter>(folder(), "waiter_ended", Waiter::Ended{Waiter::Status::left}, read);
  check_golden_state<Waiter>(folder(), "waiter", {wish, Waiter::Status::offered}, read);
}

}  // namespace show_order_test
