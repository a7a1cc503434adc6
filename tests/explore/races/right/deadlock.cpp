// Everybody locks in one order, whatever he has asked for first.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::deadlock {
namespace {

struct Ticket {
  bool is_locked = false;
};

Part buy(Stage& stage, Ticket& first, Ticket& second) {
  co_await stage.turn("signs in");
  co_await stage.when([&first] { return !first.is_locked; }, "locks the first ticket");
  first.is_locked = true;
  co_await stage.when([&second] { return !second.is_locked; }, "locks the second ticket");
  second.is_locked = true;
  co_await stage.turn("buys both, and unlocks them");
  first.is_locked = second.is_locked = false;
}

void set(Stage& stage) {
  auto& left = stage.share<Ticket>();
  auto& right = stage.share<Ticket>();
  stage.enter("buyer A", buy(stage, left, right));
  stage.enter("buyer B", buy(stage, left, right));
}

const RaceRegistration registration{
    {"deadlock", "who wants two tickets gets an answer", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::deadlock
