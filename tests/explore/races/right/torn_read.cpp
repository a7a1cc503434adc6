// What belongs together is one value that is never changed, only replaced: in C++ a shared pointer
// to a constant, as the states of tickets are.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::torn_read {
namespace {

struct Price {
  int amount = 100;
  std::string currency = "USD";
};

Part change(Stage& stage, Price& price) {
  co_await stage.turn("writes a new price in place of the old one", "price");
  price = {90, "EUR"};
}

Part show(Stage& stage, Price& price) {
  co_await stage.turn("reads the price", "price");
  const Price seen = price;
  const bool was_set = (seen.amount == 100) == (seen.currency == "USD");
  if (!was_set) stage.fail("shown: " + std::to_string(seen.amount) + " " + seen.currency);
}

void set(Stage& stage) {
  auto& price = stage.share<Price>();
  stage.enter("seller", change(stage, price));
  stage.enter("page", show(stage, price));
}

const RaceRegistration registration{
    {"torn_read", "a price is one that the seller has set", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::torn_read
