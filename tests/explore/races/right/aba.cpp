// That the first seat is the same does not say that the list is: each change of the first is
// counted, and who takes a seat compares the count.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::aba {
namespace {

constexpr std::size_t none = 3;

struct Seats {
  std::size_t first = 0;
  int changes = 0;  // of the first
  std::size_t next[none] = {1, 2, none};
  bool is_sold[none] = {};
};

Part buy_one(Stage& stage, Seats& seats) {
  co_await stage.turn("reads the first free seat and the next", "seats");
  const std::size_t first = seats.first, next = seats.next[first];
  const int changes = seats.changes;
  stage.say(std::to_string(first) + ", " + std::to_string(next));
  co_await stage.turn("takes it, if it is still the first", "seats");
  if (seats.changes != changes) co_return;
  seats.first = next;
  ++seats.changes;
  seats.is_sold[first] = true;
  stage.say("seat " + std::to_string(first) + " is sold, " + std::to_string(next) + " is next");
}

Part buy_two(Stage& stage, Seats& seats) {
  std::size_t returned = none;
  for (int bought = 0; bought < 2;) {
    co_await stage.turn("reads the first free seat", "seats");
    const std::size_t first = seats.first;
    if (first == none) co_return;
    co_await stage.turn("takes it, if it is still the first", "seats");
    if (seats.first != first) continue;
    seats.first = seats.next[first];
    ++seats.changes;
    seats.is_sold[first] = true;
    stage.say("seat " + std::to_string(first));
    if (++bought == 1) returned = first;
    co_await stage.turn("pays");
    co_await stage.turn("prints the ticket");
  }
  co_await stage.turn("gives its first one back", "seats");
  stage.say("seat " + std::to_string(returned));
  seats.is_sold[returned] = false;
  seats.next[returned] = seats.first;
  seats.first = returned;
  ++seats.changes;
}

void set(Stage& stage) {
  auto& seats = stage.share<Seats>();
  stage.enter("buyer", buy_one(stage, seats));
  stage.enter("agency", buy_two(stage, seats));
  stage.at_the_end([&]() -> std::string {
    for (std::size_t seat = seats.first; seat != none; seat = seats.next[seat])
      if (seats.is_sold[seat])
        return "seat " + std::to_string(seat) + " is sold, and still offered";
    return {};
  });
}

const RaceRegistration registration{
    {"aba", "a seat that is sold is not on the list of free ones", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::aba
