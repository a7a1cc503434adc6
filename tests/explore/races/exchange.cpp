// A buyer exchanges Friday's ticket for a held seat on Saturday. The shows live in different slots,
// so no transaction covers both. The exchange ends the old ticket first, and restores it if the new
// one cannot be issued.
#include "tests/explore/network.hpp"

namespace usher::explore::workbook::exchange {
namespace {

constexpr Faults faults{.at_most = 2, .lost_messages = true, .timeouts = true, .crashes = true};

enum class Status { held, valid, ended };
struct Ticket {
  Status status;
};

bool change(Ticket& ticket, Status from, Status to) {
  if (ticket.status != from) return false;
  ticket.status = to;
  return true;
}

Part exchange(Network& network, Ticket& friday, Ticket& saturday) {
  Answer answer = co_await network.ask("Friday", "ends the old ticket", [&] {
    return change(friday, Status::valid, Status::ended);
  });
  if (answer == Answer::yes)
    answer = co_await network.ask("Saturday", "issues the new ticket",
                                  [&] { return change(saturday, Status::held, Status::valid); });
  if (answer == Answer::yes) co_return;
  co_await network.ask("Friday", "restores the old ticket",
                       [&] { return change(friday, Status::ended, Status::valid); });
}

Part expire_hold(Stage& stage, Ticket& ticket) {
  co_await stage.when([&] { return ticket.status == Status::held; }, "ends the hold", "Saturday");
  ticket.status = Status::ended;
}

Part watch_doors(Stage& stage, Ticket& friday, Ticket& saturday) {
  co_await stage.when(
      [&] { return friday.status == Status::valid && saturday.status == Status::valid; },
      "would admit both tickets");
  stage.fail("both tickets are valid");
}

void set(Stage& stage) {
  auto& friday = stage.share(Ticket{Status::valid});
  auto& saturday = stage.share(Ticket{Status::held});
  auto& network = Network::on(stage, faults);
  stage.enter("exchange", exchange(network, friday, saturday));
  stage.enter_in_background("hold timer", expire_hold(stage, saturday));
  stage.enter_in_background("doors", watch_doors(stage, friday, saturday));
  stage.at_the_end([&] {
    const bool has_ticket = friday.status == Status::valid || saturday.status == Status::valid;
    return has_ticket ? "" : "neither ticket is valid";
  });
}

const RaceRegistration registration{
    {"exchange", "the old ticket or the new one is valid, never both or neither", set}};

}  // namespace
}  // namespace usher::explore::workbook::exchange
