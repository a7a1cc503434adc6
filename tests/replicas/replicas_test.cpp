// Replicators among others: nothing that was acknowledged is lost, nothing that was refused is
// done, reads are never old, and replicas are alike.
#include "tests/replicas/replicas.hpp"

#include <doctest/doctest.h>

#include <cstdlib>

namespace replicas_test {

using namespace usher::replicas;

TEST_CASE("given crashes, cuts, losses and short logs by seed, then what was told is true") {
  // REPLICAS_SEEDS=FIRST-LAST for longer hunts, or one seed again.
  unsigned long first = 1, last = 200;
  if (const char* wanted = std::getenv("REPLICAS_SEEDS"))
    REQUIRE(std::sscanf(wanted, "%lu-%lu", &first, &last) == 2);
  Counts counts;
  for (auto seed = first; seed <= last; ++seed) {
    Replicas replicas{
        {.seed = seed, .nodes = static_cast<usher::NodeNumber>(seed % 7 == 0 ? 5 : 3)}};
    const std::string wrong = replicas.run();
    REQUIRE_MESSAGE(wrong.empty(), wrong);
    counts += replicas.counts();
  }
  const auto seeds = last - first + 1;
  MESSAGE(seeds << " seeds: " << counts.acknowledged << " appends acknowledged, " << counts.refused
                << " refused, " << counts.undecided << " undecided; " << counts.crashes
                << " crashes, " << counts.depositions << " depositions, " << counts.letters_lost
                << " letters lost, " << counts.copies << " copies, and " << counts.parts
                << " parts of some ahead; " << counts.reads << " reads, " << counts.stale_reads
                << " refused; " << counts.old_disks << " old copies of disks put back, "
                << counts.lost_disks << " disks lost; " << counts.come << " nodes came, "
                << counts.left << " left");
  if (seeds < 100) return;
  CHECK(counts.acknowledged > 10 * seeds);
  CHECK(counts.refused > 0);
  CHECK(counts.crashes > 5 * seeds);
  CHECK(counts.depositions > seeds);
  CHECK(counts.copies > seeds / 2);
  CHECK(counts.parts > seeds / 2);
  CHECK(counts.old_disks > seeds / 4);
  CHECK(counts.lost_disks > seeds / 4);
  CHECK(counts.come > seeds / 4);
  CHECK(counts.left > seeds / 50);
  CHECK(counts.reads - counts.stale_reads > 10 * seeds);
}

TEST_CASE("given a caller that forgets a rule, then some seed notices") {
  constexpr unsigned long seeds_max = 3'000;  // reads that are old show in one of 700
  for (const auto mutant :
       {Mutant::early_synced, Mutant::no_round, Mutant::no_past, Mutant::same_replica}) {
    unsigned long seed = 0;
    std::string wrong;
    while (wrong.empty() && seed < seeds_max)
      wrong = Replicas{{.seed = ++seed, .mutant = mutant}}.run();
    CAPTURE(static_cast<int>(mutant));
    CHECK_FALSE(wrong.empty());
    MESSAGE("mutant " << static_cast<int>(mutant) << ": " << wrong.substr(0, 120));
  }
}

}  // namespace replicas_test
