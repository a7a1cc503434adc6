// The seated on-sale's arrivals, its checker, and the strategies that need no CAF.
// on_sale_command_test.py runs all strategies through the program.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "bench/lab/on_sale/sale.hpp"
#include "bench/lab/on_sale/strategies.hpp"

namespace usher::lab::on_sale {
namespace {

// All parties arrive almost at once, and no machine is too slow for them.
constexpr Settings rush{
    .rate = 200'000, .seconds = 0.002, .threads = 4, .lag_ns_max = 200'000'000'000};

// Party 0 holds two seats, party 1 is refused one of them, and party 2 holds others.
struct CorrectSale {
  Plan plan{.settings = {},
            .parties = {{10, 0, 0, 0b0011}, {20, 0, 0, 0b0110}, {30, 0, 0, 0b1100}},
            .rows = 1};
  History history{.outcomes = {{11, 40, 41, Verdict::held},
                               {21, 0, 42, Verdict::refused},
                               {31, 50, 51, Verdict::held}},
                  .taken = {0b1111},
                  .has_sync_times = true};

  [[nodiscard]] std::string fault() const { return fault_of(plan, history).value_or("none"); }
};

std::vector<History (*)(const Plan&)> strategies_without_caf() {
  return {
#ifdef USHER_ERL
      sell_with_erlang,
#endif
      sell_with_show_locks, sell_with_row_locks, sell_optimistically};
}

TEST_CASE("the arrivals depend on the seed, but not on threads, work or durability") {
  const Plan plan = draw_plan({});
  CHECK(draw_plan({.threads = 8, .work_ns = 0, .is_durable = true}).parties == plan.parties);
  CHECK(draw_plan({.seed = 2}).parties != plan.parties);
  CHECK(plan.parties.size() == doctest::Approx(40'000).epsilon(0.02));
  CHECK(std::ranges::is_sorted(plan.parties, {}, &Party::due_ns));
}

TEST_CASE("a limit on the hall ends the same arrivals early") {
  const Plan whole = draw_plan(rush);
  const Plan limited = draw_plan(rush, 10);
  REQUIRE(limited.parties.size() < whole.parties.size());
  CHECK(limited.rows == 10);
  CHECK(std::equal(limited.parties.begin(), limited.parties.end(), whole.parties.begin()));
}

TEST_CASE_FIXTURE(CorrectSale, "the on-sale's checker accepts a correct history") {
  CHECK(fault() == "none");
}

TEST_CASE_FIXTURE(CorrectSale, "the on-sale's checker finds a seat that is held twice") {
  history.outcomes[1] = {21, 40, 42, Verdict::held};
  CHECK(fault() == "party 1 shares a seat with another");
}

TEST_CASE_FIXTURE(CorrectSale, "the on-sale's checker finds a refusal of free seats") {
  history.outcomes[2].verdict = Verdict::refused;
  CHECK(fault() == "party 2 was refused before any of its seats was taken");
}

TEST_CASE_FIXTURE(CorrectSale, "a durable refusal must wait for the hold that causes it") {
  history.outcomes[1].answered_ns = 39;
  CHECK(fault() == "party 1 was refused before any of its seats was taken");
  history.has_sync_times = false;
  CHECK(fault() == "none");
}

TEST_CASE_FIXTURE(CorrectSale, "the on-sale's checker finds an answer before its sync") {
  history.outcomes[0].answered_ns = 39;
  CHECK(fault() == "party 0 was answered before its hold was durable");
}

TEST_CASE_FIXTURE(CorrectSale, "the on-sale's checker finds a lost answer and a lost seat") {
  history.taken = {0b0111};
  CHECK(fault() == "the final state differs from the answers");
  history.outcomes[1] = {.started_ns = 21};
  CHECK(fault() == "party 1 was never answered");
}

TEST_CASE_FIXTURE(CorrectSale, "latency counts from the scheduled arrival") {
  history.outcomes = {{5'000, 0, 7'010, Verdict::held}, {}, {2'000, 0, 3'030, Verdict::held}};
  const std::vector<double> latencies = latencies_us(plan, history);
  CHECK(quantile(latencies, 0.3) == 3);
  CHECK(quantile(latencies, 0.5) == 7);
  CHECK(std::isinf(quantile(latencies, 0.99)));
}

TEST_CASE("a sale admits a bounded number of parties, and closes when it falls behind") {
  Plan plan{.settings = rush, .parties = {{-2}, {-1}}, .rows = 1};
  plan.settings.in_flight_max = 1;
  Sale sale{plan};
  sale.open();
  CHECK(sale.poll() == 0);
  CHECK_FALSE(sale.poll());
  CHECK_FALSE(sale.is_closed());
  sale.answer(0, Verdict::held);
  plan.settings.lag_ns_max = 0;
  CHECK_FALSE(sale.poll());
  CHECK(sale.is_closed());
}

TEST_CASE("each strategy answers every party correctly, in memory and with group commit") {
  for (const auto sell : strategies_without_caf())
    for (const bool is_durable : {false, true}) {
      Settings settings = rush;
      settings.shows = 2;
      settings.is_durable = is_durable;
      const Plan plan = draw_plan(settings);
      const History history = sell(plan);
      CHECK(fault_of(plan, history).value_or("none") == "none");
      CHECK(!std::ranges::contains(history.outcomes, Verdict::none, &Outcome::verdict));
      CHECK(history.has_sync_times == is_durable);
      CHECK((history.syncs > 0) == is_durable);
    }
}

TEST_CASE("the checker catches a strategy that does not validate") {
  Settings settings = rush;
  settings.work_ns = 200'000;  // so that decisions overlap even on one core
  std::optional<std::string> fault;
  for (; !fault && settings.seed <= 50; ++settings.seed) {
    const Plan plan = draw_plan(settings);
    fault = fault_of(plan, sell_without_validation(plan));
  }
  CHECK(fault.value_or("none").ends_with("shares a seat with another"));
}

}  // namespace
}  // namespace usher::lab::on_sale
