// Free seats are a list without a lock: whoever wants one reads the first and the next, and makes
// the next the first if the first is still the same. A buyer hesitates; an agency buys two seats,
// and gives one back.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::aba {
namespace {

constexpr std::size_t none = 3;

struct Seats {
  std::size_t first = 0;
  std::size_t next[none] = {1, 2, none};
  bool is_sold[none] = {};
};

Part buy_one(Stage& stage, Seats& seats) {
  co_await stage.turn("reads the first free seat and the next", "seats");
  const std::size_t first = seats.first, next = seats.next[first];
  stage.say(std::to_string(first) + ", " + std::to_string(next));
  co_await stage.turn("takes it, if it is still the first", "seats");
  if (seats.first != first) co_return;
  seats.first = next;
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
    {"aba", "a seat that is sold is not on the list of free ones", set}};

}  // namespace
}  // namespace usher::explore::workbook::aba
