// The simulation of a cluster, as a test: it finds nothing in three nodes as they are.
#include <doctest/doctest.h>

#include <string>

#include "tests/sim/campaign.hpp"
#include "tests/sim/mutations.hpp"
#include "tests/support/long_run.hpp"

namespace cluster_sim_test {

using namespace usher::sim;

namespace {

const auto seeds = usher::testing::quick_or_long<std::uint64_t>(120, 2'000);
const auto days = usher::testing::quick_or_long<std::uint64_t>(8, 30);

// A defect that a mutation switches on is found by then.
constexpr std::uint64_t seeds_to_find = 2'000, days_to_find = 30;
const doctest::skip only_in_long_runs{usher::testing::quick_or_long(true, false)};

}  // namespace

TEST_CASE("no seed finds anything in three nodes, and every kind of fault has happened") {
  const Campaign campaign{
      .plan = {.seed = 1, .steps = cluster_steps, .nodes = 3}, .seeds = seeds, .processes = 2};
  const auto report = run(campaign);
  if (report.failure) FAIL(explain(campaign.plan, *report.failure));
  const auto& counts = report.counts;
  for (const auto happened :
       {counts.crashes, counts.failed_writes, counts.slow_disks, counts.sales, counts.falls,
        counts.cuts, counts.copies, counts.forwarded, counts.frames_lost, counts.old_disks,
        counts.lost_disks, counts.jumps, counts.come, counts.left})
    CHECK(happened > seeds / 30);
  CHECK(counts.followed > counts.records / 4);
  MESSAGE(report.seeds << " seeds, " << counts.steps << " steps, " << counts.crashes << " crashes, "
                       << counts.falls << " depositions, " << counts.copies << " copies, "
                       << counts.forwarded << " asks that travelled");
}

// An hour of simulated time each; `usher-sim --nodes 3 --minutes 1440` goes through a whole day.
TEST_CASE("whatever operators begin in a cluster ends, and no promise is broken meanwhile") {
  const Campaign campaign{
      .plan = {.seed = 1, .nodes = 3, .minutes = 60}, .seeds = days, .processes = 2};
  const auto report = run(campaign);
  if (report.failure) FAIL(explain(campaign.plan, *report.failure));
  const auto& counts = report.counts;
  CHECK(counts.sales > days);
  for (std::size_t i = 0; i < operation_kinds; ++i) {
    CAPTURE(operation_names[i]);
    CHECK(counts.done[i] >= days / 3);
  }
}

TEST_CASE("seeds that have found something in an hour find nothing") {
  usher::test::Seed seed = 0;
  SUBCASE("a clock is set back by hours between two steps of a request") { seed = 2'711'269; }
  SUBCASE("the simulation itself: a flush is torn, and no other follows") { seed = 2'711'360; }
  SUBCASE("likewise, in a backup") { seed = 2'711'421; }
  SUBCASE("likewise, where one follows before the torn entry is applied again") { seed = 123'284; }
  SUBCASE("a lead is moved to a node that has missed another one") { seed = 12'306; }
  SUBCASE("the simulation itself: nobody is busy, so leads stay together") { seed = 290'432; }
  const Campaign campaign{.plan = {.seed = seed, .nodes = 3, .minutes = 60}, .seeds = 1};
  const auto report = run(campaign);
  CHECK_MESSAGE(!report.failure, (report.failure ? explain(campaign.plan, *report.failure) : ""));
}

TEST_CASE("a cluster that one node has founded grows, and keeps its promises meanwhile") {
  const Campaign campaign{
      .plan = {.seed = 1, .nodes = 1, .minutes = 60}, .seeds = days / 3, .processes = 2};
  const auto report = run(campaign);
  if (report.failure) FAIL(explain(campaign.plan, *report.failure));
  CHECK(report.counts.done[static_cast<std::size_t>(OperationKind::add)] >= days / 3);
}

TEST_CASE("a defect of nodes among others is noticed" * only_in_long_runs) {
  for (const auto mutation : {Mutation::reject_without_round, Mutation::drop_held_ask,
                              Mutation::retry_lost_ask, Mutation::cursor_without_shards}) {
    CAPTURE(name_of(mutation));
    const auto report = run({.plan = {.seed = 1,
                                      .steps = cluster_steps,
                                      .mutation = static_cast<int>(mutation),
                                      .nodes = 3},
                             .seeds = seeds_to_find,
                             .processes = 2,
                             .is_quiet = true});
    CHECK(report.failure.has_value());
  }
}

TEST_CASE("what never ends is noticed, and so is a backup of two moments" * only_in_long_runs) {
  for (const auto mutation : {Mutation::forget_drain, Mutation::keep_leaver, Mutation::torn_backup,
                              Mutation::overdue_by_syncs, Mutation::forget_move}) {
    CAPTURE(name_of(mutation));
    const auto report =
        run({.plan = {.seed = 1, .mutation = static_cast<int>(mutation), .nodes = 3, .minutes = 60},
             .seeds = days_to_find,
             .processes = 2,
             .is_quiet = true});
    CHECK(report.failure.has_value());
  }
}

}  // namespace cluster_sim_test
