// Two sellers raise the price of one ticket by 10 each. One of them has the form open already.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::lost_update {
namespace {

struct Ticket {
  int price = 100;
};

Part raise(Stage& stage, Ticket& ticket, int pages) {
  while (pages-- > 0) co_await stage.turn("turns a page");
  co_await stage.turn("reads the price", "ticket");
  const Ticket seen = ticket;
  stage.say(std::to_string(seen.price));
  co_await stage.turn("writes it, raised by 10", "ticket");
  ticket.price = seen.price + 10;
  stage.say(std::to_string(ticket.price));
}

void set(Stage& stage) {
  auto& ticket = stage.share<Ticket>();
  stage.enter("seller A", raise(stage, ticket, 0));
  stage.enter("seller B", raise(stage, ticket, 9));
  stage.at_the_end([&] {
    return ticket.price == 120 ? "" : "the price is " + std::to_string(ticket.price) + ", not 120";
  });
}

const RaceRegistration registration{{"lost_update", "two raises of 10 make 20", set}};

}  // namespace
}  // namespace usher::explore::workbook::lost_update
