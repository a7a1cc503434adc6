// What is released is an order's hold, not the ticket: done twice, it does nothing the second time.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::double_expiry {
namespace {

struct Ticket {
  int order = 1;  // that holds it; 0: for sale
};

Part expire(Stage& stage, Ticket& ticket) {
  co_await stage.turn("finds a hold that is overdue", "ticket");
  const int order = ticket.order;
  if (order != 1) co_return;
  co_await stage.turn("releases order 1's hold, if it is still there", "ticket");
  if (ticket.order == order) ticket.order = 0;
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

const RaceRegistration registration{
    {"double_expiry", "who pays holds the ticket", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::double_expiry
