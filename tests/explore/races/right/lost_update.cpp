// A write names the version that it is based on, as If-Match does over HTTP; who was overtaken
// reads again.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::lost_update {
namespace {

struct Ticket {
  int price = 100;
  int version = 0;
};

Part raise(Stage& stage, Ticket& ticket, int pages) {
  while (pages-- > 0) co_await stage.turn("turns a page");
  while (true) {
    co_await stage.turn("reads the price", "ticket");
    const Ticket seen = ticket;
    stage.say(std::to_string(seen.price));
    co_await stage.turn("writes it, raised by 10, if the version is still the same", "ticket");
    if (ticket.version != seen.version) continue;
    ticket = {seen.price + 10, seen.version + 1};
    stage.say(std::to_string(ticket.price));
    co_return;
  }
}

void set(Stage& stage) {
  auto& ticket = stage.share<Ticket>();
  stage.enter("seller A", raise(stage, ticket, 0));
  stage.enter("seller B", raise(stage, ticket, 9));
  stage.at_the_end([&] {
    return ticket.price == 120 ? "" : "the price is " + std::to_string(ticket.price) + ", not 120";
  });
}

const RaceRegistration registration{
    {"lost_update", "two raises of 10 make 20", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::lost_update
