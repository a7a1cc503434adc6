// A two-phase commit, as in actors/market/baskets/basket_payment.cpp. Both tickets are prepared,
// and then one write to the basket decides. A prepared ticket admits nobody and never gives up
// alone: if it is not told the decision, its reminder asks.
#include "tests/explore/network.hpp"

namespace usher::explore::workbook::right::exchange {
namespace {

constexpr Faults faults{.at_most = 2, .lost_messages = true, .timeouts = true, .crashes = true};

enum class Status { held, valid, prepared, ended };
struct Ticket {
  const char* slot;
  Status before, after;  // the exchange
  Status status = before;
};
enum class Basket { absent, open, paid, cancelled };

bool prepare(Ticket& ticket) {
  if (ticket.status != ticket.before) return false;
  ticket.status = Status::prepared;
  return true;
}

// A decision may arrive twice, or at a ticket that was never prepared.
bool conclude(Ticket& ticket, bool is_paid) {
  if (ticket.status != Status::prepared) return false;
  ticket.status = is_paid ? ticket.after : ticket.before;
  return true;
}

// The first decision stands. Returns whether the basket is paid.
bool decide(Basket& basket, Basket decision) {
  if (basket == Basket::open) basket = decision;
  return basket == Basket::paid;
}

Part exchange(Network& network, Basket& basket, Ticket& friday, Ticket& saturday) {
  Answer answer = co_await network.ask("basket", "opens the basket", [&] {
    basket = Basket::open;
    return true;
  });
  if (answer == Answer::yes)
    answer = co_await network.ask(friday.slot, "prepares the old ticket",
                                  [&] { return prepare(friday); });
  if (answer == Answer::yes)
    answer = co_await network.ask(saturday.slot, "prepares the new ticket",
                                  [&] { return prepare(saturday); });
  if (answer == Answer::none) co_return;  // the basket's deadline ends the attempt

  const Basket wanted = answer == Answer::yes ? Basket::paid : Basket::cancelled;
  const char* what = wanted == Basket::paid ? "pays the basket" : "cancels the basket; is it paid?";
  answer = co_await network.ask("basket", what, [&, wanted] { return decide(basket, wanted); });
  if (answer == Answer::none) co_return;  // the reminders find out what was decided

  const bool is_paid = answer == Answer::yes;
  co_await network.ask(friday.slot, "concludes the old ticket",
                       [&, is_paid] { return conclude(friday, is_paid); });
  co_await network.ask(saturday.slot, "concludes the new ticket",
                       [&, is_paid] { return conclude(saturday, is_paid); });
}

Part expire_basket(Stage& stage, Basket& basket) {
  co_await stage.when([&] { return basket == Basket::open; }, "cancels the basket", "basket");
  decide(basket, Basket::cancelled);
}

// Two shortcuts keep the schedules few, and hide no outcome. A real reminder also asks while the
// basket is open, which changes nothing. It also concludes in a later turn, but a decision cannot
// change meanwhile.
Part remind(Network& network, Basket& basket, Ticket& ticket) {
  const auto is_due = [&] { return ticket.status == Status::prepared && basket != Basket::open; };
  while (true) {
    const Answer answer = co_await network.ask_when(is_due, "basket", "asks whether it is paid",
                                                    [&] { return basket == Basket::paid; });
    if (answer != Answer::none) conclude(ticket, answer == Answer::yes);
  }
}

Part expire_hold(Stage& stage, Ticket& ticket) {
  co_await stage.when([&] { return ticket.status == Status::held; }, "ends the hold", ticket.slot);
  ticket.status = Status::ended;
}

Part watch_doors(Stage& stage, Ticket& friday, Ticket& saturday) {
  co_await stage.when(
      [&] { return friday.status == Status::valid && saturday.status == Status::valid; },
      "would admit both tickets");
  stage.fail("both tickets are valid");
}

void set(Stage& stage) {
  auto& friday = stage.share(Ticket{"Friday", Status::valid, Status::ended});
  auto& saturday = stage.share(Ticket{"Saturday", Status::held, Status::valid});
  auto& basket = stage.share(Basket::absent);
  auto& network = Network::on(stage, faults);
  stage.enter("exchange", exchange(network, basket, friday, saturday));
  stage.enter_in_background("basket timer", expire_basket(stage, basket));
  stage.enter_in_background("old reminder", remind(network, basket, friday));
  stage.enter_in_background("new reminder", remind(network, basket, saturday));
  stage.enter_in_background("hold timer", expire_hold(stage, saturday));
  stage.enter_in_background("doors", watch_doors(stage, friday, saturday));
  stage.at_the_end([&] {
    if (friday.status == Status::prepared || saturday.status == Status::prepared)
      return "a ticket stays prepared for ever";
    if (friday.status != Status::valid && saturday.status != Status::valid)
      return "neither ticket is valid";
    const bool is_exchanged = saturday.status == Status::valid;
    return is_exchanged == (basket == Basket::paid) ? "" : "the basket and the tickets disagree";
  });
}

const RaceRegistration registration{
    {"exchange", "the old ticket or the new one is valid, never both or neither", set,
     /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::exchange
