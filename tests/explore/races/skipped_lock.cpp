// A group ticket has places. Buyers take its lock; the import that adds places was written later,
// by somebody who saw that it "only adds a number".
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::skipped_lock {
namespace {

struct Ticket {
  bool is_locked = false;
  int places = 10;
};

Part buy(Stage& stage, Ticket& ticket) {
  co_await stage.when([&ticket] { return !ticket.is_locked; }, "takes the lock", "ticket");
  ticket.is_locked = true;
  co_await stage.turn("reads the places", "ticket");
  const int places = ticket.places;
  co_await stage.turn("writes one less", "ticket");
  ticket.places = places - 1;
  co_await stage.turn("gives the lock back", "ticket");
  ticket.is_locked = false;
}

Part import(Stage& stage, Ticket& ticket) {
  co_await stage.turn("reads the places", "ticket");
  const int places = ticket.places;
  co_await stage.turn("writes five more", "ticket");
  ticket.places = places + 5;
}

void set(Stage& stage) {
  auto& ticket = stage.share<Ticket>();
  stage.enter("buyer", buy(stage, ticket));
  stage.enter("import", import(stage, ticket));
  stage.at_the_end([&] {
    return ticket.places == 14 ? ""
                               : std::to_string(ticket.places) + " places are left of 10 - 1 + 5";
  });
}

const RaceRegistration registration{{"skipped_lock", "what is added is not lost", set}};

}  // namespace
}  // namespace usher::explore::workbook::skipped_lock
