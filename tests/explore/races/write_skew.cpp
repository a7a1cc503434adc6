// Each buyer may hold one ticket. He has two windows open, and wants another ticket in each. Nobody
// writes what the other one has written.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::write_skew {
namespace {

struct Tickets {
  int holder[2] = {0, 0};  // 1: the buyer
};

Part reserve(Stage& stage, Tickets& tickets, int wanted) {
  co_await stage.turn("counts what the buyer holds", "tickets");
  const int held = tickets.holder[0] + tickets.holder[1];
  stage.say(std::to_string(held));
  if (held > 0) co_return;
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

const RaceRegistration registration{{"write_skew", "a buyer has one live order", set}};

}  // namespace
}  // namespace usher::explore::workbook::write_skew
