// The Erlang strategy under the lab's checker. `usher-lab self-test` runs it with every workload.
#include <doctest/doctest.h>

#include <cstdlib>

#include "bench/lab/run.hpp"

namespace usher::lab {
namespace {

// Every kind of step occurs, on a ticket that moves on so that sold tickets do not end the run.
Plan draw_every_kind(const Workload& workload, std::size_t client, bench::Random& random) {
  Plan plan = draw_shares(workload, client, random);
  for (std::uint32_t i = 0; i < plan.size(); ++i) {
    plan[i].kind = static_cast<StepKind>(random.below(1 + std::size_t(StepKind::buy_late)));
    plan[i].tickets[0] = i / 2;
  }
  return plan;
}

const WorkloadKind every_kind{
    "", "", {.tickets = 100, .steps = 190, .warm_up = 10}, draw_every_kind};

TEST_CASE("Erlang answers as the domain does, also with pauses and two schedulers") {
  WorkloadKind workload = every_kind;
  workload.workload.keep_ns = workload.workload.hold_ns = 1'000;
  const Run result = run(*find_strategy("erlang"), workload, 1, {.workers = 2});
  CHECK(result.faults.empty());
  CHECK(result.metrics.accepted > 0);
  CHECK(result.metrics.rejected > 0);
  CHECK(result.metrics.aborted == 0);
}

TEST_CASE("Erlang sells a hall whose frames exceed the socket's buffer") {
  WorkloadKind sale = *find_workload("seated");
  sale.workload.steps = 20;
  const Run result = run(*find_strategy("erlang"), sale, 1);
  CHECK(result.faults.empty());
  CHECK(result.metrics.served > 0);
}

TEST_CASE("the checker finds Erlang rules that reserve a held ticket") {
  ::setenv("ERL_AFLAGS", "-pa \"" USHER_ERLANG_MODULES "/seeded\"", 1);
  const Run result = run(*find_strategy("erlang"), every_kind, 1);
  ::unsetenv("ERL_AFLAGS");
  CHECK(result.faults.at(0).ends_with("two orders hold the ticket"));
}

TEST_CASE("an echo changes no ticket, and the CPU time of Erlang is counted") {
  const auto tickets = make_tickets(1);
  const auto echo = find_strategy("erlang_echo")->make({tickets, 1, {}});
  CHECK(echo->execute({.command = Ticket::Reserve{order_id(0, 0), {}, 1}}).is_aborted);
  CHECK(echo->final_state(0) == tickets[0]);
  CHECK(echo->child_cpu_seconds() > 0);
}

}  // namespace
}  // namespace usher::lab
