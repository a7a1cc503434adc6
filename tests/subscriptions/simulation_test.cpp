// The rules of subscriptions under everything that goes wrong, and every defect that we know how to
// make (tests/subscriptions/simulation.hpp).
#include "tests/subscriptions/simulation.hpp"

#include <doctest/doctest.h>

#include <sstream>

#include "tests/support/long_run.hpp"

namespace simulation_test {

using namespace usher::test;

namespace {

const auto seeds_clean = usher::testing::quick_or_long<Seed>(1'000, 10'000);
constexpr Seed seeds_to_find = 20'000;

}  // namespace

TEST_CASE("no seed finds anything, and all that can go wrong has") {
  Run all;
  for (Seed seed = 1; seed <= seeds_clean; ++seed) {
    const auto run = simulate_subscription(seed);
    CAPTURE(seed);
    REQUIRE(run.finding == "");
    all.events += run.events;
    all.deliveries += run.deliveries;
    all.acknowledged += run.acknowledged;
    all.letters += run.letters;
    all.crashes += run.crashes;
    all.replays += run.replays;
    all.stale += run.stale;
  }
  for (const auto happened : {all.crashes, all.replays, all.letters, all.stale})
    CHECK(happened > seeds_clean / 20);
  CHECK(all.acknowledged > 10 * seeds_clean);
  MESSAGE(seeds_clean << " seeds, " << all.events << " events, " << all.deliveries
                      << " deliveries, " << all.acknowledged << " acknowledged, " << all.letters
                      << " letters, " << all.crashes << " crashes, " << all.stale << " stale");
}

TEST_CASE("every defect is found") {
  std::ostringstream table;
  table << "| defect | after seeds | what was found |\n|---|---|---|\n";
  for (int number = 1; number <= defect_count; ++number) {
    const auto defect = static_cast<Defect>(number);
    const std::string name{name_of(defect)};
    CAPTURE(name);
    Seed seed = 1;
    Run run;
    while (seed <= seeds_to_find && (run = simulate_subscription(seed, defect)).finding.empty())
      ++seed;
    CHECK(run.finding != "");
    table << "| " << name << " | " << seed << " | " << run.finding << " |\n";
  }
  MESSAGE(table.str());
}

}  // namespace simulation_test
