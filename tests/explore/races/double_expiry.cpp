// The hold of order 1 has expired. A node that was restarted looks for such holds, and so does the
// timer that was set before. Meanwhile somebody waits for the ticket.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::double_expiry {
namespace {

struct Ticket {
  int order = 1;  // that holds it; 0: for sale
};

Part expire(Stage& stage, Ticket& ticket) {
  co_await stage.turn("finds a hold that is overdue", "ticket");
  const int order = ticket.order;
  if (order != 1) co_return;
  co_await stage.turn("releases the ticket", "ticket");
  ticket.order = 0;
}

Part buy(Stage& stage, Ticket& ticket) {
  co_await stage.when([&ticket] { return ticket.order == 0; }, "reserves for order 2", "ticket");
  ticket.order = 2;
  co_await stage.turn("types the number of a card");
  co_await stage.turn("pays", "ticket");
  if (ticket.order != 2) stage.fail("order 2 was paid, and does not hold the ticket any more");
}

void set(Stage& stage) {
  auto& ticket = stage.share<Ticket>();
  stage.enter("timer", expire(stage, ticket));
  stage.enter("restart", expire(stage, ticket));
  stage.enter("buyer", buy(stage, ticket));
}

const RaceRegistration registration{{"double_expiry", "who pays holds the ticket", set}};

}  // namespace
}  // namespace usher::explore::workbook::double_expiry
