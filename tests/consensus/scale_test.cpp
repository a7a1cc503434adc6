// The study of docs/lab/scale.md, at sizes that take a moment. Not among consensus_sim_tests: this
// loads the library of the core, and those fork.
#include "tests/consensus/scale.hpp"

#include <doctest/doctest.h>

#include "tests/support/built_files.hpp"

namespace scale_test {

using namespace usher::consensus::sim;

namespace {

constexpr u64 shards = 96;

Study small() {
  return {.layout = {.nodes = 12, .racks = 4},
          .shards = shards,
          .writes_per_second = 100,
          .library = usher::testing::built::raft_for_simulations};
}

Study in_regions(int regions) {
  Study study = small();
  study.layout = {.nodes = 4 * regions, .racks = 2 * regions, .regions = regions};
  study.lost = Domain::region;
  return study;
}

}  // namespace

TEST_CASE("an idle cluster sends heartbeats and their answers, and elects nobody") {
  const Figures figures = measure(small());
  constexpr u64 followers = 2, heartbeats_per_second = 10, nodes = 12;
  CHECK(figures.idle.messages.mean == 2 * shards * followers * heartbeats_per_second / nodes);
  CHECK(figures.idle.frames.most < figures.idle.messages.least);
  CHECK(figures.idle.links.most == 9);  // none within its rack
  CHECK(figures.idle.elections == 0);
  CHECK(figures.written.messages.mean > figures.idle.messages.mean);
}

TEST_CASE("after the loss of a rack every shard commits again, and is made whole") {
  Study study = small();
  for (study.seed = 1; study.seed <= 3; ++study.seed) {
    CAPTURE(study.seed);
    const Figures figures = measure(study);
    const Outage& outage = figures.outage;
    CHECK(outage.nodes == 3);
    CHECK(outage.stopped == 0);
    CHECK(outage.leader_lost.groups > 0);
    CHECK(outage.elections >= outage.leader_lost.groups);
    // Nobody is elected before a time-out, which began with the last heartbeat.
    CHECK(outage.leader_lost.median_ms > election_ms - heartbeat_ms);
    CHECK(outage.leader_kept.longest_ms < tick_ms);
    CHECK(figures.repair.moves == outage.replicas);
    CHECK(figures.repair.changes == 3 * outage.replicas);  // removed, learner, voter
    CHECK(figures.after.whole == shards);
    CHECK(figures.after.at_risk_of_rack == 0);
  }
}

TEST_CASE("a placement that ignores racks loses shards with one") {
  Study study = small();
  study.apart = Domain::node;
  const Figures figures = measure(study);
  CHECK(figures.outage.stopped > 0);
  CHECK(figures.outage.stopped <= figures.before.at_risk_of_rack);
  CHECK(figures.after.whole == shards - figures.outage.stopped);
}

TEST_CASE("a region is survived only by a placement that knows of regions") {
  Study study = in_regions(4);
  const Figures figures = measure(study);
  CHECK(figures.outage.stopped == 0);
  CHECK(figures.outage.leader_kept.median_ms >= 2 * study.delays.far_ms);
  CHECK(figures.after.whole == shards);
  CHECK(figures.after.at_risk_of_region == 0);
  study.apart = Domain::rack;
  CHECK(measure(study).outage.stopped > 0);
}

TEST_CASE("five replicas bear the loss of two, but two regions do not bear another loss") {
  Study study = in_regions(3);
  study.replicas = 5;
  const Figures figures = measure(study);
  CHECK(figures.outage.replicas > shards);
  CHECK(figures.outage.stopped == 0);
  CHECK(figures.after.whole == shards);
  CHECK(figures.after.at_risk_of_region == shards);
}

TEST_CASE("a tighter throttle makes the same moves, and takes longer") {
  Study study = small();
  const Repaired quick = measure(study).repair;
  study.moves_at_once = 1;
  const Repaired slow = measure(study).repair;
  CHECK(slow.moves == quick.moves);
  CHECK(slow.ms > 3 * quick.ms);
}

TEST_CASE("the same seed gives the same figures, and another one others") {
  Study study = small();
  const Figures first = measure(study);
  CHECK(measure(study) == first);
  ++study.seed;
  CHECK(measure(study).trace != first.trace);
}

}  // namespace scale_test
