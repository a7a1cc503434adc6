// The seller changes a price from 100 USD to 90 EUR. Amount and currency are two fields.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::torn_read {
namespace {

struct Price {
  int amount = 100;
  std::string currency = "USD";
};

Part change(Stage& stage, Price& price) {
  co_await stage.turn("writes the amount", "price");
  price.amount = 90;
  co_await stage.turn("writes the currency", "price");
  price.currency = "EUR";
}

Part show(Stage& stage, Price& price) {
  Price seen;
  co_await stage.turn("reads the amount", "price");
  seen.amount = price.amount;
  co_await stage.turn("reads the currency", "price");
  seen.currency = price.currency;
  const bool was_set = (seen.amount == 100) == (seen.currency == "USD");
  if (!was_set) stage.fail("shown: " + std::to_string(seen.amount) + " " + seen.currency);
}

void set(Stage& stage) {
  auto& price = stage.share<Price>();
  stage.enter("seller", change(stage, price));
  stage.enter("page", show(stage, price));
}

const RaceRegistration registration{{"torn_read", "a price is one that the seller has set", set}};

}  // namespace
}  // namespace usher::explore::workbook::torn_read
