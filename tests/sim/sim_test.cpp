// The simulation itself, as a test: it is deterministic, it finds nothing in the node as it is, and
// it finds every defect that we know how to switch on.
#include <doctest/doctest.h>

#include <sstream>

#include "tests/sim/campaign.hpp"
#include "tests/sim/mutations.hpp"
#include "tests/support/long_run.hpp"

namespace sim_test {

using namespace usher;
using namespace usher::sim;

namespace {

const auto seeds_clean = usher::testing::quick_or_long<std::uint64_t>(1'000, 10'000);
// A defect that a mutation switches on is found by then.
constexpr std::uint64_t seeds_to_find = 3'000;

std::string readable_trace(test::Seed seed) {
  std::string trace;
  Plan plan{.seed = seed};
  plan.sink = [&](const std::string& line) { trace += line + '\n'; };
  const auto outcome = simulate(plan);
  return trace + std::to_string(outcome.trace_hash);
}

}  // namespace

TEST_CASE("the same seed gives the same trace, byte for byte") {
  for (test::Seed seed = 1; seed <= 30; ++seed) {
    CAPTURE(seed);
    const auto first = readable_trace(seed);
    CHECK(first.size() > 1'000);
    CHECK(first == readable_trace(seed));
    CHECK(first.ends_with(std::to_string(simulate({.seed = seed}).trace_hash)));
  }
}

TEST_CASE("different seeds give different traces") {
  CHECK(simulate({.seed = 1}).trace_hash != simulate({.seed = 2}).trace_hash);
}

TEST_CASE("no seed finds anything, and every kind of fault has happened") {
  const Campaign campaign{.plan = {.seed = 1}, .seeds = seeds_clean, .processes = 2};
  const auto report = run(campaign);
  if (report.failure) FAIL(explain(campaign.plan, *report.failure));
  CHECK(report.seeds == seeds_clean);
  const auto& counts = report.counts;
  CHECK(counts.steps / report.seeds >= 500);
  for (const auto happened :
       {counts.crashes, counts.failed_writes, counts.slow_disks, counts.jumps, counts.stops,
        counts.deposed, counts.sales, counts.refunds, counts.rejected, counts.failed,
        counts.cut_off, counts.commits_later, counts.falls, counts.cuts})
    CHECK(happened > seeds_clean / 100);
  MESSAGE(report.seeds << " seeds, " << counts.steps << " steps, "
                       << static_cast<std::uint64_t>(static_cast<double>(report.seeds) /
                                                     report.seconds * 60)
                       << " seeds a minute");
}

// Where all is regular, things meet that chance keeps apart: timers that fire together lose
// together.
TEST_CASE("no schedule finds anything") {
  for (const auto* schedule : {"fifo", "delay:3", "pct:3"}) {
    CAPTURE(schedule);
    const Campaign campaign{.plan = {.schedule = explore::parse_schedule(schedule)},
                            .seeds = seeds_clean,
                            .processes = 2};
    const auto report = run(campaign);
    if (report.failure)
      FAIL(report.failure->finding.check << ": " << report.failure->finding.what
                                         << "\nshorten and draw it: ./dev explore --schedule "
                                         << schedule << " --from " << report.failure->seed);
  }
}

TEST_CASE("a schedule that was written down gives the same run") {
  struct Recorder final : explore::Tape {
    void write(std::uint32_t word) override { words.push_back(word); }
    std::vector<std::uint32_t> words;
  };
  for (const auto* schedule : {"random", "fifo", "delay:3", "pct:3"}) {
    CAPTURE(schedule);
    Recorder recorder, again;
    const auto drawn =
        simulate({.seed = 3, .schedule = explore::parse_schedule(schedule), .tape = &recorder});
    const auto script = explore::read_tape(recorder.words);
    const auto repeated = simulate({.seed = 3, .script = &script, .tape = &again});
    CHECK(drawn.trace_hash == repeated.trace_hash);
    CHECK(recorder.words == again.words);
  }
}

TEST_CASE("every mutation is caught") {
  std::ostringstream table;
  table << "| mutation | caught by | after seeds | what was found |\n|---|---|---|---|\n";
  for (int number = 1; number <= node_mutation_count; ++number) {
    const std::string name{name_of(static_cast<Mutation>(number))};
    CAPTURE(name);
    const auto report = run({.plan = {.seed = 1, .mutation = number},
                             .seeds = seeds_to_find,
                             .processes = 2,
                             .is_quiet = true});
    CHECK(report.failure.has_value());
    if (!report.failure) continue;
    const auto& [seed, finding] = *report.failure;
    table << "| " << name << " | " << finding.check << " | " << seed << " | " << finding.what
          << " |\n";
  }
  MESSAGE(table.str());
}

}  // namespace sim_test
