// The seated on-sale and its check, with clients that take turns on one thread.
#include <doctest/doctest.h>

#include <algorithm>

#include "bench/lab/client.hpp"
#include "bench/lab/run.hpp"
#include "bench/lab/seating.hpp"

namespace usher::lab {
namespace {

class TakingTurns : public Strategy {
 public:
  explicit TakingTurns(Setup setup) : tickets_(std::move(setup.tickets)) {}
  Answer execute(const Call& call) override { return Work{}.serve_all(tickets_, call); }
  VersionedTicket final_state(std::size_t ticket) override { return tickets_[ticket]; }

  void drive(std::span<Client> clients) override {
    for (bool is_any_active = true; std::exchange(is_any_active, false);)
      for (Client& client : clients) is_any_active = take_turn(client) || is_any_active;
  }

 protected:
  bool take_turn(Client& client) {
    const Call* call = client.next();
    if (call == nullptr) return false;
    client.asks();
    client.answered(execute(*call));
    return true;
  }

 private:
  std::vector<VersionedTicket> tickets_;
};

// Every answer is right, but each client is dropped after its first call.
class DroppingClients final : public TakingTurns {
 public:
  using TakingTurns::TakingTurns;
  void drive(std::span<Client> clients) override {
    for (Client& client : clients) take_turn(client);
  }
};

WorkloadKind small_hall() {
  WorkloadKind sale = *find_workload("seated");
  sale.workload.tickets = 5 * seats_per_row + 3;
  sale.workload.steps = 20;
  sale.workload.warm_up = 0;
  return sale;
}

template <std::uint32_t First, std::uint32_t Second>
Plan buy_two(const Workload& workload, std::size_t, bench::Random&) {
  return Plan(workload.steps, {.kind = StepKind::buy, .count = 2, .tickets = {First, Second}});
}

const StrategyKind singly{"singly", "", make_strategy<TakingTurns>};
const StrategyKind atomically{
    .name = "atomically", .meaning = "", .make = singly.make, .takes_orders = true};

TEST_CASE("parties compete for seats, and each gets all of them or none") {
  for (const StrategyKind& strategy : {singly, atomically})
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      CAPTURE(strategy.takes_orders);
      CAPTURE(seed);
      const Run sale = run(strategy, small_hall(), seed);
      CHECK(sale.faults.empty());
      CHECK(sale.metrics.rejected > 0);
      const auto is_sold = [](const VersionedTicket& seat) { return seat.state.hold.has_value(); };
      CHECK(std::ranges::count_if(sale.evidence.after, is_sold) > 50);
    }
}

TEST_CASE("an unfinished order fails the run although its history is right") {
  const Run sale = run({"dropping", "", make_strategy<DroppingClients>}, small_hall(), 1);
  CHECK(faults_of(sale.evidence).empty());
  CHECK(sale.faults.at(0).ends_with("is still held after the sale"));
}

TEST_CASE("a party must sit side by side in one row") {
  WorkloadKind sale = small_hall();
  sale.draw = buy_two<seats_per_row - 2, seats_per_row - 1>;
  const Run together = run(singly, sale, 1);
  CHECK(together.faults.empty());
  CHECK(together.metrics.served == 1);
  for (const Draw apart : {buy_two<seats_per_row - 1, seats_per_row>, buy_two<0, 2>}) {
    sale.draw = apart;
    CHECK(run(singly, sale, 1).faults.at(0).ends_with("are not adjacent in one row"));
  }
}

TEST_CASE("a party that owns only some of its seats is found") {
  WorkloadKind sale = small_hall();
  sale.draw = buy_two<0, 1>;
  Evidence evidence = run(atomically, sale, 1).evidence;
  evidence.after[1].state.hold.reset();
  CHECK(fault_of_seating(draw_plans(sale, 1), evidence).value().ends_with("that it wanted"));
}

}  // namespace
}  // namespace usher::lab
