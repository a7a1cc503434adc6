// The journal's actor of a node among others, with the real core of consensus.
#include <doctest/doctest.h>

#include <caf/send.hpp>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "actors/runtime/messages.hpp"
#include "actors/runtime/replication/journal_actor.hpp"
#include "actors/runtime/replication/replica_frames.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"
#include "consensus/consensus_core.hpp"
#include "consensus/factory.hpp"
#include "tests/runtime/counters.hpp"
#include "tests/support/built_files.hpp"

namespace journal_among_others_test {

using namespace usher;
using namespace usher::counters;

// Else the node that wants it would wait for ever.
TEST_CASE("given readers who are busy, then a piece of a copy is given when they have time again") {
  struct OtherNode final : Peers {
    bool send(NodeNumber to, FrameKind kind, std::string bytes) override {
      const auto frame = kind == FrameKind::raft ? parse_frame(bytes) : std::nullopt;
      if (!frame || to != 2) return true;
      if (const auto* hello = std::get_if<Hello>(&*frame)) witnesses.hear(1, *hello);
      if (std::holds_alternative<CopyPiece>(*frame)) ++pieces;
      return true;
    }
    Witnesses witnesses{{.self = 2, .nodes = 3}};
    int pieces = 0;
  } other;
  StorePast past;
  past.begin(7, 0);
  other.witnesses.begin(past);
  Bench bench;
  std::shared_ptr core = *consensus::make_core(consensus::CoreKind::cluster, {},
                                               usher::testing::built::raft_for_simulations);
  Runtime runtime{bench.turns.clock(), bench.options,   *bench.journal,
                  bench.gauges,        std::move(core), {.self = 1, .nodes = 3, .peers = &other}};
  REQUIRE(runtime.replicator->begin_start({}, 1, {.cluster = 5}).has_value());
  runtime.on_committed = [](const auto&) {};
  runtime.shard_actors.emplace_back();  // nobody is there to be told who leads
  const auto let_readers_have = [&](std::size_t jobs) {
    runtime.readers = spawn_worker_pool(
        bench.turns.system(),
        {.name = "readers", .workers = 1, .queue_max = jobs, .simulated = true}, {}, {});
  };
  let_readers_have(0);
  const auto actor = spawn_journal_actor(bench.turns.system(), runtime);
  const auto pass = [&](int ticks) {
    for (; ticks > 0; --ticks) {
      caf::anon_send(actor, CoreTick{});
      other.witnesses.tick();
      for (const auto& letter : other.witnesses.take_letters())
        if (letter.to == 1) caf::anon_send(actor, PeerFrame{2, encode_frame(letter.hello)});
      bench.turns.run();
    }
  };
  const auto ask = [&] {
    caf::anon_send(actor, PeerFrame{2, encode_frame(CopyAsk{0, 0, 3})});
    pass(1);
  };
  pass(static_cast<int>(ReplicaOptions{}.greeting_patience) + 10);
  REQUIRE(runtime.replicator->is_open());
  ask();
  CHECK(other.pieces == 0);
  let_readers_have(1);
  ask();
  CHECK(other.pieces == 1);
  bench.turns.end_all();
}

// Its client waited for as long as the disk did, and got no answer when the node ended.
TEST_CASE("given a sync without proposals hangs, then what waits behind it is late, and answered") {
  struct Nobody final : Peers {
    bool send(NodeNumber, FrameKind, std::string) override { return false; }
  } nobody;
  Bench bench;
  std::shared_ptr core = *consensus::make_core(consensus::CoreKind::cluster, {},
                                               usher::testing::built::raft_for_simulations);
  Runtime runtime{bench.turns.clock(), bench.options,   *bench.journal,
                  bench.gauges,        std::move(core), {.self = 1, .nodes = 1, .peers = &nobody}};
  REQUIRE(runtime.replicator->begin_start({}, 1, {.cluster = 5}).has_value());
  const auto actor = spawn_journal_actor(bench.turns.system(), runtime);
  bench.turns.run();
  bench.turns.hold_newest();  // who syncs
  const auto pass = [&](std::uint64_t ticks) {
    for (; ticks > 0; --ticks) bench.turns.pass(50);
  };
  caf::anon_send(actor, CoreTick{});
  pass(20);
  REQUIRE(runtime.replicator->is_syncing());
  CHECK(bench.gauges.commit_began_ms == 0);

  std::optional<AppendAnswer> answer;
  bench.turns.system().spawn([&](caf::event_based_actor* self) {
    self->request(actor, caf::infinite, AppendRequest{}).then([&](const AppendAnswer& heard) {
      answer = heard;
    });
  });
  pass(2);
  CHECK(bench.gauges.commit_began_ms != 0);
  pass(DiskPatience{}.hangs);
  REQUIRE(answer.has_value());
  CHECK(answer->outcome.error() == StorageError::unavailable);
  bench.turns.end_all();
}

}  // namespace journal_among_others_test
