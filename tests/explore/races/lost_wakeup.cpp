// A buyer waits for a ticket that somebody may give back.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::lost_wakeup {
namespace {

struct Ticket {
  bool is_free = false, buyer_sleeps = false, rings = false;
};

Part wait(Stage& stage, Ticket& ticket) {
  co_await stage.turn("looks whether the ticket is free", "ticket");
  if (ticket.is_free) co_return;
  co_await stage.turn("lies down to sleep", "ticket");
  ticket.buyer_sleeps = true;
  co_await stage.when([&ticket] { return ticket.rings; }, "wakes up, and takes it", "ticket");
}

Part give_back(Stage& stage, Ticket& ticket) {
  co_await stage.turn("gives the ticket back", "ticket");
  ticket.is_free = true;
  co_await stage.turn("wakes whoever sleeps", "ticket");
  ticket.rings = ticket.buyer_sleeps;
}

void set(Stage& stage) {
  auto& ticket = stage.share<Ticket>();
  stage.enter("buyer", wait(stage, ticket));
  stage.enter("seller", give_back(stage, ticket));
}

const RaceRegistration registration{
    {"lost_wakeup", "who waits for a ticket that is free is woken", set}};

}  // namespace
}  // namespace usher::explore::workbook::lost_wakeup
