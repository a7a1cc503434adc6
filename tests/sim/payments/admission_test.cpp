// P9 in the seeded simulation: scans, transfers, resales and refunds race for a few tickets on
// three nodes that crash and are partitioned. The answers are checked, and then the journals.
#include <doctest/doctest.h>

#include <map>
#include <set>

#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/sales/checkout.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/wiring/all_aggregates.hpp"
#include "tests/sim/payments/shop_cluster.hpp"
#include "tests/support/long_run.hpp"

namespace admission_sim_test {

using namespace usher;
using namespace usher::sim;

enum class Bug { none, ignores_first_scan, accepts_any_code };

// What clients have learned about a ticket.
struct Known {
  TicketId id;
  bool may_undo = false;
  Seen<Ticket> seen = {};
  std::vector<CodeId> codes = {};  // that may have been issued
  std::set<CodeId> voided = {};    // by an acknowledged command
  std::map<OrderId, UserId> buyers = {};
  std::vector<OrderId> unpaid = {};
  int admissions = 0;
};

class Evening {
 public:
  explicit Evening(Seed seed, Bug bug = Bug::none) : bug_(bug), shop_(seed, 3) {
    shop_.start_all();
    shop_.pass(3'000);
    for (int i = 0; i < 8; ++i) tickets_.push_back({shop_.list_ticket(Money{2'000}), i % 2 == 0});
    shop_.gateway.faults_one_in = 8;
    for (int tick = 0; tick < 400; ++tick) {
      disturb();
      Known& ticket = tickets_[shop_.dice.below(tickets_.size())];
      for (int i = 0; i < 3; ++i) act(ticket, /*doors_open=*/ticket.may_undo || tick > 200);
      shop_.advance_clocks(ShopCluster::tick_ms);
      shop_.run(shop_.dice.below(300));
    }
    shop_.gateway.faults_one_in = 0;
    shop_.start_all();
    shop_.reconnect();
    shop_.pass(12'000);
    check_end();
  }

  std::set<std::string> failures;
  std::map<std::string, int> happened;
  std::vector<Record> records;  // of tickets

 private:
  void disturb() {
    if (!shop_.dice.one_in(60)) return;
    shop_.start_all();
    shop_.reconnect();
    Member& member = *shop_.dice.any_of(shop_.members);
    if (shop_.dice.one_in(3)) return;
    ++happened["fault"];
    shop_.dice.one_in(2) ? shop_.isolate(member) : shop_.crash(member);
  }

  static void learn(Known& ticket, const Answered<Seen<Ticket>>& answer) {
    if (!answer || answer->version <= ticket.seen.version) return;
    const auto before = ticket.seen.state ? ticket.seen.state->valid_code() : std::nullopt;
    if (before && before != answer->state->valid_code()) ticket.voided.insert(*before);
    ticket.seen = *answer;
  }

  void send(Known& ticket, Ticket::Command command) {
    shop_.market().tickets.ask(
        ticket.id, std::move(command), {shop_.deadline(), {}},
        [&ticket](const Answered<Seen<Ticket>>& answer) { learn(ticket, answer); });
  }

  // Clients act on what they last saw, which is often out of date.
  void act(Known& ticket, bool doors_open) {
    Dice& dice = shop_.dice;
    const UserId user{"user " + std::to_string(dice.below(3))};
    if (dice.one_in(2)) buy(ticket, user);
    shop_.market().tickets.get(
        ticket.id, shop_.deadline(),
        [&ticket](const Answered<Seen<Ticket>>& answer) { learn(ticket, answer); });
    const auto state = ticket.seen.state;
    const Ticket::Hold* sale = state ? state->sale() : nullptr;
    if (!sale) return;
    const Ticket::Claimant holder{sale->holder.value_or(ticket.buyers[sale->order]), sale->order};
    if (doors_open && dice.one_in(4))
      scan(ticket, dice.one_in(2) ? sale->code_id() : dice.any_of(ticket.codes));
    if (ticket.may_undo && dice.one_in(3)) send(ticket, Ticket::UndoCheckIn{{the_seller}});
    if (dice.one_in(8)) {
      ticket.codes.emplace_back(shop_.market().ids.new_ticket_id().bytes());
      send(ticket, Ticket::Reissue{holder, user, ticket.codes.back()});
    }
    if (dice.one_in(5)) send(ticket, Ticket::OfferResale{holder, Money{1'500}});
    if (dice.one_in(30)) refund(ticket, sale->order, sale->code_id());
  }

  void buy(Known& ticket, const UserId& user) {
    Market& market = shop_.market();
    if (ticket.unpaid.empty())
      return reserve_ticket(market, ticket.id, user, 1'500, {{}, shop_.deadline()},
                            [&ticket](const Answered<Reservation>& made) {
                              if (!made) return;
                              ticket.buyers[made->order] = made->buyer;
                              ticket.unpaid.push_back(made->order);
                              ticket.codes.emplace_back(made->order.bytes());
                            });
    const OrderId order = ticket.unpaid.back();
    ticket.unpaid.pop_back();
    market.orders.pay(order,
                      {market.ids.new_payment_id(order.slot()), ticket.buyers[order],
                       shop_.dice.one_in(6) ? "pm_declined" : "pm_visa"},
                      {shop_.deadline(), {}}, [](const Answered<Seen<Order>>&) {});
  }

  void refund(Known& ticket, OrderId order, CodeId code) {
    shop_.payments().refund(order, {shop_.new_refund_id(), {}, {}, !shop_.dice.one_in(5)},
                            shop_.deadline(), [&ticket, code](const Answered<Seen<Order>>& answer) {
                              if (answer && answer->state->find_return(ticket.id))
                                ticket.voided.insert(code);
                            });
  }

  [[nodiscard]] Ticket::CheckIn check_in(const Known& ticket, CodeId code) {
    if (bug_ == Bug::accepts_any_code) code = ticket.seen.state->valid_code().value_or(code);
    return {{the_seller}, code, {ScanId{shop_.market().ids.new_ticket_id().bytes()}}};
  }

  void scan(Known& ticket, CodeId code) {
    const Ticket::CheckIn command = check_in(ticket, code);
    auto judge = [this, &ticket, id = command.scan.id,
                  was_void = ticket.voided.contains(code)](const Answered<Seen<Ticket>>& answer) {
      if (!answer) {
        if (const auto* why = std::get_if<Rejection>(&answer.error().why))
          ++happened[std::string{name_of(*why)}];
        return;
      }
      if (answer->state->admission->id != id && bug_ != Bug::ignores_first_scan) return;
      ++happened["admitted"];
      if (was_void) failures.insert("a void code admitted");
      if (++ticket.admissions > 1 && !ticket.may_undo) failures.insert("admitted twice");
    };
    shop_.market().tickets.ask(ticket.id, command, {shop_.deadline(), {}}, std::move(judge));
  }

  void check_end() {
    std::map<TicketId, int> owners;
    for (const OrderRow& row : shop_.orders()) {
      const Order::State& order = row.state;
      if (order.status != Order::Status::complete) continue;
      if (order.returns.empty() && order.resold.empty()) ++owners[order.ticket.id];
      if (order.resold.empty()) continue;
      ++happened["resold"];
      if (order.amounts().refunded.minor + order.amounts().owed.minor < 1'500)
        failures.insert("a reseller was not paid");
    }
    for (const Known& ticket : tickets_) {
      int valid = 0;
      for (const CodeId& code : ticket.codes) {
        const auto answer = shop_.await<Seen<Ticket>>([&](auto done) {
          shop_.market().tickets.ask(ticket.id, check_in(ticket, code), {shop_.deadline(), {}},
                                     done);
        });
        if (answer) ++valid;
      }
      if (valid > 1) failures.insert("two valid codes");
      if (valid != owners[ticket.id]) failures.insert("codes differ from paid orders");
    }
    const auto feed = shop_.members[0]->journal->read_feed(0, 100'000).value();
    for (const FeedRecord& fed : feed)
      if (key_of<Ticket>(fed.record.stream)) records.push_back(fed.record);
    if (const std::string finding = shop_.verify(); !finding.empty()) failures.insert(finding);
  }

  const Bug bug_;
  std::vector<Known> tickets_;
  ShopCluster shop_;
};

// What `verify` reports if the ticket had failed to record every change of this kind.
template <class Lost>
std::string verify_without(std::vector<Record> records) {
  Replay replay;
  for (Record& record : records) {
    auto event = decode_event<Ticket>(record.type, record.schema, record.payload).value();
    if (Ticket::change_in<Lost>(event))
      std::get<Ticket::Amended>(event).change = Ticket::ResaleCapped{};
    record.payload = encode(event).payload;
    replay.see(record);
  }
  std::string all;
  for (const auto& finding : replay.findings()) all += finding.what + '\n';
  return all;
}

TEST_CASE("P9: a ticket has at most one valid code and admits once, under any race") {
  std::map<std::string, int> happened;
  std::string without_undo, without_reissue;
  for (Seed seed = 1; seed <= testing::quick_or_long<Seed>(6, 300); ++seed) {
    CAPTURE(seed);
    const Evening evening{seed};
    for (const std::string& failure : evening.failures) FAIL_CHECK(failure);
    for (const auto& each : evening.happened) happened[each.first] += each.second;
    CHECK(verify_without<Ticket::Withdrawn>(evening.records).empty());
    without_undo += verify_without<Ticket::AdmissionUndone>(evening.records);
    without_reissue += verify_without<Ticket::Reissued>(evening.records);
  }
  for (const std::string what :
       {"fault", "admitted", "resold", "code_replaced", "ticket_void", "resale_in_progress"})
    CHECK_MESSAGE(happened[what] > 0, what);
  CHECK(without_undo.find("was admitted twice") != std::string::npos);
  CHECK(without_reissue.find("was admitted with a void code") != std::string::npos);
}

TEST_CASE("P9: the simulation finds a door that ignores the first scan or the scanned code") {
  const auto is_found = [](Bug bug, const std::string& failure) {
    for (Seed seed = 1; seed <= 10; ++seed)
      if (Evening{seed, bug}.failures.contains(failure)) return true;
    return false;
  };
  CHECK(is_found(Bug::ignores_first_scan, "admitted twice"));
  CHECK(is_found(Bug::accepts_any_code, "a void code admitted"));
  CHECK(is_found(Bug::accepts_any_code, "two valid codes"));
}

}  // namespace admission_sim_test
