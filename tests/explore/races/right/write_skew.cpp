// The rule is about the buyer, so it needs something of the buyer's that both have to write: the
// door of his slot counts his live orders (actors/market/tickets/live_reservations.hpp).
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::write_skew {
namespace {

struct Tickets {
  int holder[2] = {0, 0};  // 1: the buyer
  int live_orders = 0;     // his
};

Part reserve(Stage& stage, Tickets& tickets, int wanted) {
  co_await stage.turn("takes the buyer's one place, if it is free", "tickets");
  if (tickets.live_orders > 0) co_return;
  ++tickets.live_orders;
  co_await stage.turn("reserves its ticket, which is for sale", "tickets");
  tickets.holder[wanted] = 1;
}

void set(Stage& stage) {
  auto& tickets = stage.share<Tickets>();
  stage.enter("window 1", reserve(stage, tickets, 0));
  stage.enter("window 2", reserve(stage, tickets, 1));
  stage.at_the_end([&] {
    const int held = tickets.holder[0] + tickets.holder[1];
    return held == 1 ? "" : "the buyer holds " + std::to_string(held) + " tickets";
  });
}

const RaceRegistration registration{
    {"write_skew", "a buyer has one live order", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::write_skew
