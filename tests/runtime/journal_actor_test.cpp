// journal_actor: group commit, its refusals and failures, and the feed behind it.
#include "actors/runtime/replication/journal_actor.hpp"

#include <doctest/doctest.h>

#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/messages.hpp"
#include "actors/runtime/replication/feed_publisher.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"
#include "tests/runtime/counters.hpp"
#include "tests/support/fickle_core.hpp"

namespace journal_actor_test {

using namespace usher;
using namespace usher::counters;

namespace {

struct JournalSpec : Bench {
  explicit JournalSpec(RuntimeOptions wanted = {},
                       std::shared_ptr<consensus::ConsensusCore> core = nullptr)
      : Bench(wanted), runtime(turns.clock(), options, *journal, gauges, std::move(core)) {
    epoch = runtime.replicator->lead(std::vector<ShardNumber>{0})->front();
    runtime.on_committed = [this](std::vector<FeedRecord> records) {
      for (const auto& fed : records) feed.push_back(fed.seq);
    };
    actor = spawn_journal_actor(turns.system(), runtime);
    turns.run();
    written_before = disk->batches_written();
  }
  ~JournalSpec() { turns.end_all(); }

  Append append(std::string stream, StreamVersion expected) const {
    return {0, epoch, {{std::move(stream), expected, {NewRecord{1, 1, "x"}}}}, {}, {}};
  }
  // The answer stands in `answers` at the index that is given back.
  std::size_t send(Append wanted) {
    const auto index = answers.size();
    answers.emplace_back();
    turns.system().spawn([this, index, wanted](caf::event_based_actor* self) {
      self->request(actor, caf::infinite, AppendRequest{wanted})
          .then([this, index](const AppendAnswer& answer) { answers[index] = answer.outcome; });
    });
    return index;
  }
  [[nodiscard]] std::uint64_t syncs() const { return disk->batches_written() - written_before; }

  Runtime runtime;
  Epoch epoch = 0;
  caf::actor actor;
  std::vector<std::optional<std::expected<Appended, StorageError>>> answers;
  std::vector<FeedSeq> feed;
  std::uint64_t written_before = 0;
};

// A core among others, for which there may be no memory left.
struct ScarceCore final : consensus::ConsensusCore {
  consensus::Results turn(const consensus::Operations& operations) override {
    if (is_out_of_memory) throw std::bad_alloc{};
    return core.turn(operations);
  }
  std::shared_ptr<test::FickleCluster> others = std::make_shared<test::FickleCluster>(1);
  test::FickleCore core{others};
  bool is_out_of_memory = false;
};

std::shared_ptr<ScarceCore> calm_core() {
  auto calm = std::make_shared<ScarceCore>();
  calm->others->is_calm = true;
  calm->others->led_meanwhile = 0;
  return calm;
}

// Leads, and since then the others have said nothing.
struct WaitingSpec {
  WaitingSpec() {
    auto& others = *core->others;
    others.is_calm = false;
    others.commits = others.at_once = others.deposes = 0;
    first = spec.send(spec.append("a", 0));
    spec.turns.system().spawn([this](caf::event_based_actor* self) {
      self->request(spec.actor, caf::infinite, HandOver{}).then([this](Stopped) {
        has_handed_over = true;
      });
    });
    spec.turns.run();
  }
  void tick() {
    caf::anon_send(spec.actor, CoreTick{});
    spec.turns.run();
  }

  std::shared_ptr<ScarceCore> core = calm_core();
  JournalSpec spec{{}, core};
  std::size_t first = 0;  // append
  bool has_handed_over = false;
};

}  // namespace

TEST_CASE("given appends that have come together, then one sync is for all of them") {
  JournalSpec spec;
  for (const auto* stream : {"a", "b", "c"}) spec.send(spec.append(stream, 0));
  spec.turns.run();
  for (const auto& answer : spec.answers) CHECK((answer && answer->has_value()));
  CHECK(spec.syncs() < 3);
  CHECK(spec.gauges.append_queue == 0);
  CHECK(spec.feed == std::vector<FeedSeq>{1, 2, 3});
}

TEST_CASE(
    "given a turn that others have not stored yet, then what comes shares the next, for a moment") {
  WaitingSpec waiting;
  JournalSpec& spec = waiting.spec;
  const auto before = spec.syncs();
  for (const auto* stream : {"b", "c", "d"}) {
    spec.send(spec.append(stream, 0));
    spec.turns.pass(1);
  }
  CHECK(spec.gauges.append_queue == 3);
  spec.turns.pass(2);
  CHECK(spec.gauges.append_queue == 0);
  CHECK(spec.syncs() == before + 1);
  spec.send(spec.append("e", 0));  // who has waited for so long is not waited for again
  spec.turns.run();
  CHECK(spec.gauges.append_queue == 0);
}

TEST_CASE("given others that have stored a turn quickly, then a slow one is waited for longer") {
  WaitingSpec waiting;
  JournalSpec& spec = waiting.spec;
  waiting.core->others->commits = 1;
  waiting.tick();
  REQUIRE(spec.answers[waiting.first].has_value());
  waiting.core->others->commits = 0;
  int waits_ms = 20;
  SUBCASE("just now") {}
  SUBCASE("but not if that was long ago") { spec.turns.pass(1'000), waits_ms = 5; }

  for (const auto* stream : {"b", "c"}) {
    spec.send(spec.append(stream, 0));
    spec.turns.run();
  }
  spec.turns.pass(waits_ms - 1);
  CHECK(spec.gauges.append_queue == 1);
  spec.turns.pass(1);
  CHECK(spec.gauges.append_queue == 0);
}

TEST_CASE("given a turn of many who do not come back, then the next waits as long as that took") {
  WaitingSpec waiting;
  JournalSpec& spec = waiting.spec;
  for (const auto* stream : {"b", "c", "d", "e", "f"}) spec.send(spec.append(stream, 0));
  spec.turns.run();
  spec.turns.pass(5);  // their turn begins
  spec.turns.pass(3);
  waiting.core->others->commits = 1;
  for (int ticks = 0; ticks < 20 && !spec.answers.back(); ++ticks) waiting.tick();
  REQUIRE(spec.answers.back().has_value());
  spec.send(spec.append("g", 0));
  spec.turns.run();
  spec.turns.pass(2);
  CHECK(spec.gauges.append_queue == 1);
  spec.turns.pass(1);
  CHECK(spec.gauges.append_queue == 0);
}

TEST_CASE("given the limit of one sync, when more have come, then it takes several") {
  RuntimeOptions options;
  options.group_commit_appends_max = 1;
  JournalSpec spec{options};
  for (const auto* stream : {"a", "b", "c"}) spec.send(spec.append(stream, 0));
  spec.turns.run();
  CHECK(spec.syncs() == 3);
}

TEST_CASE("given one append of a wrong version, then it is refused alone") {
  JournalSpec spec;
  const auto good = spec.send(spec.append("a", 0));
  const auto wrong = spec.send(spec.append("b", 7));
  auto deposed = spec.append("c", 0);
  --deposed.epoch;
  const auto old = spec.send(deposed);
  spec.turns.run();
  CHECK(spec.answers[good]->has_value());
  CHECK(spec.answers[wrong]->error() == StorageError::wrong_version);
  CHECK(spec.answers[old]->error() == StorageError::stale_epoch);
  CHECK(spec.gauges.appends_refused == 2);
  CHECK_FALSE(spec.gauges.journal_failed);
  CHECK(spec.feed == std::vector<FeedSeq>{1});
}

TEST_CASE("given a write that fails, then all of it fails alike, and so does what comes later") {
  JournalSpec spec;
  spec.disk->fail_next_write(MemoryDisk::Outcome::lost);
  const auto first = spec.send(spec.append("a", 0));
  const auto second = spec.send(spec.append("b", 0));
  spec.turns.run();
  const auto later = spec.send(spec.append("c", 0));
  spec.turns.run();
  for (const auto index : {first, second, later})
    CHECK(spec.answers[index]->error() == StorageError::unavailable);
  CHECK(spec.gauges.journal_failed);
  CHECK(spec.feed.empty());
}

TEST_CASE("given appends that wait, when it is stopped, then they are written before it says so") {
  JournalSpec spec;
  const auto index = spec.send(spec.append("a", 0));
  bool stopped = false, was_answered = false;
  spec.turns.system().spawn([&](caf::event_based_actor* self) {
    self->request(spec.actor, caf::infinite, Stop{}).then([&](Stopped) {
      stopped = true;
      was_answered = spec.journal->feed_end() == 1;
    });
  });
  spec.turns.run();
  CHECK(stopped);
  CHECK(was_answered);
  CHECK(spec.answers[index]->has_value());
}

// A negative time was added to a figure that has no sign.
TEST_CASE("given a clock that is set back during a sync, then its time is not negative") {
  JournalSpec spec;
  spec.disk->on_write([&](const WriteBatch&) {
    spec.turns.jump(-3'600'000);
    return std::nullopt;
  });
  spec.send(spec.append("a", 0));
  spec.turns.run();
  CHECK(spec.gauges.commits == 1);
  CHECK(spec.gauges.commit_us == 0);  // no time passes here
  CHECK(spec.gauges.commit_times[0] == 1);
  CHECK(spec.gauges.commit_began_ms == 0);
}

// Where the links were gone, or a file beside the store could not be written, the journal's actor
// did nothing more. So whoever waited for it did until the time to stop was over.
TEST_CASE("given a failure that others have noticed, then nobody waits for the journal any more") {
  WaitingSpec waiting;
  auto& answers = waiting.spec.answers;
  waiting.tick();
  CHECK_FALSE(answers[waiting.first].has_value());
  CHECK_FALSE(waiting.has_handed_over);
  waiting.spec.gauges.journal_failed = true;
  const auto later = waiting.spec.send(waiting.spec.append("b", 0));
  waiting.tick();
  for (const auto index : {waiting.first, later}) {
    REQUIRE(answers[index].has_value());
    CHECK(answers[index]->error() == StorageError::unavailable);
  }
  CHECK(waiting.has_handed_over);
}

// It was logged, and the node went on; but the core waited for ever for what it had asked for, so
// that shard took nothing more.
TEST_CASE("given an exception in a turn of the core, then the node asks to be restarted") {
  WaitingSpec waiting;
  waiting.core->is_out_of_memory = true;
  waiting.tick();
  CHECK(waiting.spec.gauges.journal_failed);
  CHECK(waiting.spec.answers[waiting.first].has_value());
}

// A list that was asked for before the cluster was founded was answered when it was: perhaps never.
TEST_CASE("given a node among others that has not begun, then it says at once that it can't read") {
  struct NoPeers final : Peers {
    bool send(NodeNumber, FrameKind, std::string) override { return false; }
  } nobody;
  Bench bench;
  Runtime runtime{bench.turns.clock(), bench.options, *bench.journal,
                  bench.gauges,        calm_core(),   {.self = 1, .nodes = 3, .peers = &nobody}};
  const auto actor = spawn_journal_actor(bench.turns.system(), runtime);
  std::optional<bool> told;
  caf::anon_send(actor, ReadAllRequest{[&](bool is_fresh) { told = is_fresh; }});
  bench.turns.run();
  CHECK((told && !*told));
  bench.turns.end_all();
}

// Strangers who asked for 1,500 tickets that were not in memory left a hole in the feed of a node
// that had just got a copy: it never heard of the sign-outs in there.
TEST_CASE("given readers who are busy, then the feed has what came as a copy all the same") {
  JournalSpec spec;
  const auto pool = [&](std::size_t queue_max) {
    return spawn_worker_pool(
        spec.turns.system(),
        {.name = "readers", .workers = 1, .queue_max = queue_max, .simulated = true}, {}, {});
  };
  spec.runtime.readers = pool(0);
  spec.runtime.duty = pool(1);
  const std::vector<Append> elsewhere{spec.append("a", 0), spec.append("b", 0)};
  (void)spec.runtime.replicator->write(elsewhere);
  spec.send(spec.append("c", 0));
  spec.turns.run();
  CHECK(spec.feed == std::vector<FeedSeq>{1, 2, 3});
}

TEST_CASE("given what came as a copy can't be read, then the feed ends there, and the node") {
  JournalSpec spec;
  spec.runtime.duty =
      spawn_worker_pool(spec.turns.system(),
                        {.name = "duty", .workers = 1, .queue_max = 0, .simulated = true}, {}, {});
  const std::vector<Append> elsewhere{spec.append("a", 0)};
  (void)spec.runtime.replicator->write(elsewhere);
  SUBCASE("while it serves") {}
  SUBCASE("while it stops, which is no failure") { spec.gauges.is_stopping = true; }
  spec.send(spec.append("b", 0));
  spec.turns.run();
  CHECK(spec.feed.empty());
  CHECK(spec.gauges.actor_failed.load() == !spec.gauges.is_stopping);
}

// Entries of other shards were applied with the copy, and in front of it. Streams left its parts
// out.
TEST_CASE("given gaps within what is applied at once, then the feed has none") {
  JournalSpec spec;
  spec.runtime.duty =
      spawn_worker_pool(spec.turns.system(),
                        {.name = "duty", .workers = 1, .queue_max = 1, .simulated = true}, {}, {});
  const auto publisher = spawn_feed_publisher(spec.turns.system(), spec.runtime);
  std::vector<Append> appends;
  for (const char* stream : {"a", "b", "c", "d", "e", "f"})
    appends.push_back(spec.append(stream, 0));
  (void)spec.runtime.replicator->write(appends);
  const auto all = spec.journal->read_feed(0, 6).value();
  caf::anon_send(publisher, FeedBatch{{all[0], all[3], all[5]}});
  spec.turns.run();
  CHECK(spec.feed == std::vector<FeedSeq>{1, 2, 3, 4, 5, 6});
}

}  // namespace journal_actor_test
