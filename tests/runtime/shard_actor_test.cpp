// shard_actor: who is in memory, who waits at the door, and that nobody is forgotten.
#include "actors/runtime/entities/shard_actor.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>
#include <caf/send.hpp>
#include <ctime>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/door.hpp"
#include "tests/runtime/counters.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/fickle_core.hpp"

namespace shard_actor_test {

using namespace usher;
using namespace usher::counters;

namespace {

constexpr DurationMs patience_ms = 10'000;

struct ShardSpec : Bench {
  explicit ShardSpec(RuntimeOptions wanted = {},
                     std::shared_ptr<consensus::ConsensusCore> core = nullptr)
      : Bench(wanted),
        node(turns.system(),
             {.clock = turns.clock(),
              .journal = *journal,
              .options = options,
              .reminder_rules = {},
              .gauges = gauges,
              .on_committed = {},
              .log = [this](const std::string& line) { lines.push_back(line); },
              .core = std::move(core)},
             {spawn_shard_actor<Counters>}),
        door(node.runtime(), 1) {}
  ~ShardSpec() { turns.end_all(); }

  static CounterId id(std::uint64_t number) { return CounterId::mint(0, 0, number); }

  void add(std::uint64_t number, Counter::Add add, std::optional<Reached> until = {}) {
    ++asked;
    door.ask<Counter>(id(number), add, {now() + patience_ms, {}}, until,
                      [this](Answered<Seen<Counter>> answer) { note(std::move(answer)); });
  }
  void get(std::uint64_t number) {
    ++asked;
    door.get<Counter>(id(number), now() + patience_ms,
                      [this](Answered<Seen<Counter>> answer) { note(std::move(answer)); });
  }
  void note(Answered<Seen<Counter>> answer) {
    most = std::max(most, gauges.active_aggregates.load());
    if (answer)
      totals.push_back(answer->state->total);
    else if (const auto* failure = std::get_if<Failure>(&answer.error().why))
      failures.push_back(*failure);
    else
      ++rejected;
  }
  // One after the other, by reading them: none of them exists.
  void wake(std::uint64_t first, std::uint64_t count) {
    for (std::uint64_t number = first; number < first + count; ++number) {
      get(number);
      turns.run();
    }
  }
  void depose() { caf::anon_send(node.runtime().shard_actors[0], Deposed{}); }
  void stop() {
    turns.system().spawn([this](caf::event_based_actor* self) {
      self->request(node.runtime().shard_actors[0], caf::infinite, Stop{}).then([this](Stopped) {
        stopped = true;
      });
    });
  }
  [[nodiscard]] std::size_t answered() const { return totals.size() + failures.size() + rejected; }

  std::vector<std::string> lines;
  RuntimeNode node;
  Door door;
  std::size_t asked = 0, rejected = 0;
  std::vector<std::int64_t> totals;
  std::vector<Failure> failures;
  std::int64_t most = 0;
  bool stopped = false;
};

using Totals = std::vector<std::int64_t>;

// Puts another actor in the place of the journal's, for as long as it lives.
struct StandIn {
  explicit StandIn(ShardSpec& spec)
      : turns(spec.turns),
        place(const_cast<Runtime&>(spec.node.runtime()).journal_actor),
        true_one(place) {}
  ~StandIn() {
    turns.end_all();
    place = true_one;
  }
  testing::TurnByTurn& turns;
  caf::actor& place;
  const caf::actor true_one;
  std::vector<caf::response_promise> kept, rounds;
};

// It takes what is appended, and says nothing until it hears that another node leads. Rounds end
// with a Tick.
struct HungJournal : StandIn {
  explicit HungJournal(ShardSpec& spec) : StandIn(spec) {
    place = turns.system().spawn([this](caf::event_based_actor* self) -> caf::behavior {
      return {[this, self](AppendRequest&) { kept.push_back(self->make_response_promise()); },
              [this, self](ReadRequest) { rounds.push_back(self->make_response_promise()); },
              [this](Tick) {
                for (auto& each : std::exchange(rounds, {})) each.deliver(ReadAnswer{true});
              },
              [this](Deposed) {
                for (auto& each : std::exchange(kept, {}))
                  each.deliver(AppendAnswer{std::unexpected(StorageError::stale_epoch)});
              }};
    });
  }
  void end_rounds() {
    for (turns.run(); !rounds.empty(); turns.run()) caf::anon_send(place, Tick{});
  }
};

// Appends are done, and nobody hears of it before a Tick: the moment between a write and its
// answer, which lasts for as long as the journal's thread gets no processor.
struct SilentJournal : StandIn {
  explicit SilentJournal(ShardSpec& spec) : StandIn(spec) {
    place = turns.system().spawn([this](caf::event_based_actor* self) -> caf::behavior {
      return {[this, self](AppendRequest& request) {
                kept.push_back(self->make_response_promise());
                caf::anon_send(true_one, std::move(request));
              },
              [this](Tick) {
                for (auto& each : std::exchange(kept, {})) each.deliver(AppendAnswer{Appended{}});
              }};
    });
  }
};

// Of a node that has to ask others before it answers by what it has.
std::shared_ptr<consensus::ConsensusCore> core_among_others() {
  const auto others = std::make_shared<test::FickleCluster>(1);
  others->is_calm = true;
  others->led_meanwhile = 0;
  return std::make_shared<test::FickleCore>(others);
}

}  // namespace

TEST_CASE("given a node that has not started, then whoever asks is refused") {
  ShardSpec spec;
  spec.add(1, {5});
  spec.turns.run();
  CHECK(spec.failures == std::vector{Failure::unavailable});
  spec.node.start();
  spec.add(1, {5});
  spec.turns.run();
  CHECK(spec.totals == Totals{5});
}

TEST_CASE("given commands for one aggregate, then they are decided in their order, and read back") {
  ShardSpec spec;
  spec.node.start();
  for (const std::int64_t amount : {1, 2, 3}) spec.add(7, {amount});
  spec.turns.run();
  spec.get(7);
  spec.get(8);
  spec.turns.run();
  CHECK(spec.totals == Totals{1, 3, 6, 6});
  CHECK(spec.rejected == 1);
}

// Who had read in a list that an order had run out, and that its ticket had heard, found it locked.
TEST_CASE("given an append that lists show already, then its aggregate is not read without it") {
  for (const bool from_memory : {true, false}) {
    CAPTURE(from_memory);
    RuntimeOptions options;
    options.recover_from_memory = from_memory;
    ShardSpec spec{options};
    spec.node.start();
    spec.add(1, {5});
    spec.turns.run();
    const SilentJournal journal{spec};
    spec.add(1, {2});
    spec.add(2, {3});  // its first
    spec.turns.run();
    REQUIRE(stored_aggregate<Counter>(*spec.journal, 0, ShardSpec::id(1))->state->total == 7);
    for (const std::uint64_t number : {1u, 2u}) spec.get(number), spec.turns.run();
    CHECK(spec.answered() == 1);  // nor before what the append sets off
    caf::anon_send(journal.place, Tick{});
    spec.turns.run();
    std::ranges::sort(spec.totals);
    CHECK(spec.totals == Totals{3, 3, 5, 7, 7});
  }
}

TEST_CASE("given an append that hangs, then its aggregate is read as it was before") {
  ShardSpec spec;
  spec.node.start();
  spec.add(1, {5});
  spec.turns.run();
  const HungJournal journal{spec};
  spec.add(1, {2});
  spec.add(2, {3});
  spec.turns.run();
  for (const std::uint64_t number : {1u, 2u}) spec.get(number), spec.turns.run();
  CHECK(spec.totals == Totals{5, 5});
  CHECK(spec.rejected == 1);
}

// More than 1,024 were refused, though it takes a moment to read them all.
TEST_CASE("given a crowd that asks for aggregates of which none is in memory, then all are read") {
  constexpr std::uint64_t crowd = 5'000;
  RuntimeOptions options;
  options.recover_from_memory = false;
  ShardSpec spec{options};
  spec.node.start();
  spec.turns.run();
  for (std::uint64_t number = 1; number <= crowd; ++number) spec.add(number, {1});
  spec.turns.run();
  CHECK(spec.totals.size() == crowd);
}

// Else a slow disk would work for minutes for clients that have left.
TEST_CASE("given a command whose time has passed when a reader gets to it, then nothing is read") {
  ShardSpec spec;
  const CounterId id = ShardSpec::id(1);
  const Job job = recovery_job<Counter>(spec.node.runtime(), 0, id, spec.now() + patience_ms);
  const auto is_late = [&] { return job.run().get_as<Recovered<Counter>>(0).is_late; };
  CHECK_FALSE(is_late());
  spec.turns.jump(patience_ms + 1);
  CHECK(is_late());
}

TEST_CASE("given a read of the door whose time has passed meanwhile, then it is not begun") {
  ShardSpec spec;
  std::vector<Answered<int>> heard;
  int begun = 0;
  for (const TimeMs deadline : {spec.now() - 1, spec.now()})
    spec.door.read<int>(
        deadline, [&](Answered<int> value) { heard.push_back(std::move(value)); },
        [&] { return Answered<int>{++begun}; });
  spec.turns.run();
  REQUIRE(heard.size() == 2);
  CHECK(begun == 1);
  const auto& late = heard[0] ? heard[1] : heard[0];
  CHECK((!late && late.error().why == decltype(Refusal::why){Failure::timed_out}));
}

TEST_CASE("given an event that can't be read, then its aggregate alone refuses, and that is said") {
  ShardSpec spec;
  spec.node.start();
  spec.turns.run();
  const Runtime& runtime = spec.node.runtime();
  const NewRecord of_a_newer_program{999, 1, "?"};
  Append append;
  append.epoch = runtime.epochs[0];
  append.streams.push_back({stream_of(ShardSpec::id(1)), 0, {of_a_newer_program}});
  caf::anon_send(runtime.journal_actor, AppendRequest{std::move(append)});
  spec.turns.run();
  spec.get(1);
  spec.add(1, {1});
  spec.add(2, {5});
  spec.turns.run();
  CHECK(spec.failures == std::vector{Failure::unavailable, Failure::unavailable});
  CHECK(spec.totals == Totals{5});
  CHECK(spec.gauges.failures == 1);
  REQUIRE(spec.lines.size() == 1);
  CHECK(spec.lines[0].find("usher verify") != std::string::npos);
}

TEST_CASE("given the limit of aggregates in memory, when many more are asked, then it holds") {
  for (const std::size_t limit : {1, 2, 16}) {
    CAPTURE(limit);
    RuntimeOptions options;
    options.active_aggregates_max = limit;
    ShardSpec spec{options};
    spec.node.start();
    for (int round = 0; round < 2; ++round)
      for (std::uint64_t number = 0; number < 40; ++number) spec.add(number, {1});
    spec.turns.run();
    CHECK(spec.totals.size() == 80);
    CHECK(spec.most <= static_cast<std::int64_t>(limit));
    CHECK(spec.gauges.active_aggregates <= static_cast<std::int64_t>(limit));
  }
}

// The amounts tell the asks of one from each other. They come at any moment of its going and
// coming.
TEST_CASE(
    "given an aggregate on its way out, when it is asked, then its successor answers in order") {
  constexpr std::int64_t last = 40, of_the_other = 1'000'000;
  Totals in_order;
  for (std::int64_t amount = 1, total = 1; amount <= last; total += ++amount)
    in_order.push_back(total);
  for (test::Seed seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    RuntimeOptions options;
    options.active_aggregates_max = 1;
    ShardSpec spec{options};
    spec.node.start();
    test::Dice dice{seed};
    spec.turns.system().spawn([&](caf::event_based_actor* self) -> caf::behavior {
      self->send(self, std::int64_t{1});
      return {[&spec, &dice, self](std::int64_t next) {
        if (dice.one_in(5)) {
          spec.add(2, {of_the_other});
          spec.add(1, {next++});
        }
        if (next <= last) self->send(self, next);
      }};
    });
    spec.turns.run();
    Totals answered;
    for (const auto total : spec.totals)
      if (total < of_the_other) answered.push_back(total);
    CHECK(answered == in_order);
  }
}

TEST_CASE("given aggregates inside, told to leave, and at the door, then a stop forgets nobody") {
  RuntimeOptions options;
  options.active_aggregates_max = 4;
  ShardSpec spec{options};
  spec.node.start();
  for (std::uint64_t number = 0; number < 4; ++number) spec.add(number, {1});
  spec.turns.run();
  for (std::uint64_t number = 0; number < 20; ++number) spec.add(number, {1});
  spec.stop();
  spec.turns.run();
  CHECK(spec.stopped);
  CHECK(spec.answered() == spec.asked);
  CHECK(spec.gauges.active_aggregates == 0);
}

TEST_CASE("given an alarm, when its time comes, then its aggregate is reminded once and is done") {
  ShardSpec spec;
  spec.node.start();
  spec.add(1, {5, spec.now() + 3'000});
  spec.turns.run();
  for (int i = 0; i < 10; ++i) spec.turns.pass(1'000);
  spec.get(1);
  spec.turns.run();
  CHECK(spec.totals == Totals{5, 6});
  CHECK(spec.gauges.reminders_near == 0);
}

TEST_CASE("given unused aggregates, when the idle time has passed, then none is in memory") {
  RuntimeOptions options;
  options.passivate_idle_ms = 5'000;
  ShardSpec spec{options};
  spec.node.start();
  for (std::uint64_t number = 0; number < 10; ++number) spec.add(number, {1});
  spec.turns.run();
  CHECK(spec.gauges.active_aggregates == 10);
  for (int i = 0; i < 8; ++i) spec.turns.pass(1'000);
  CHECK(spec.gauges.active_aggregates == 0);
  spec.get(3);
  spec.turns.run();
  CHECK(spec.totals.back() == 1);
}

TEST_CASE("above the limit of idle actors, they are reused and carry no state over") {
  RuntimeOptions options;
  options.idle_actors_max = 2;
  SUBCASE("recovering from memory") {}
  SUBCASE("recovering by a reader") { options.recover_from_memory = false; }
  ShardSpec spec{options};
  spec.node.start();
  for (const std::int64_t round : {1, 2})
    for (std::uint8_t number = 1; number <= 10; ++number) {
      spec.add(number, {number});
      spec.turns.run();
      CHECK(spec.totals.back() == round * number);
    }
  spec.wake(11, 3);
  CHECK(spec.rejected == 3);
  CHECK(spec.most == 2);
}

TEST_CASE("an actor that appends or has a waiting caller is not reused") {
  RuntimeOptions options;
  options.idle_actors_max = 1;
  ShardSpec spec{options};
  spec.node.start();
  spec.add(1, {1}, Reached{5});
  spec.turns.run();
  const SilentJournal journal{spec};
  for (std::uint64_t number = 2; number <= 10; ++number) spec.add(number, {7}), spec.turns.run();
  CHECK(spec.gauges.active_aggregates == 10);
  caf::anon_send(journal.place, Tick{});
  spec.turns.run();
  CHECK(spec.totals == Totals(9, 7));
  spec.wake(11, 10);
  CHECK(spec.gauges.active_aggregates == 10);  // the next burst needs them
  for (const std::uint64_t first : {21U, 31U, 41U}) {
    spec.turns.pass(1'000);
    spec.wake(first, 10);
  }
  CHECK(spec.gauges.active_aggregates <= 3);  // the burst is over
}

TEST_CASE("a backlog of alarms is worked off without a tick, and none fires twice") {
  RuntimeOptions options;
  options.reminder_batch = 4;
  ShardSpec spec{options};
  spec.node.start();
  for (std::uint64_t number = 1; number <= 50; ++number) spec.add(number, {1, spec.now() + 500});
  spec.turns.run();
  spec.turns.pass(1'000);
  CHECK(spec.gauges.reminders_fired == 50);
  CHECK(spec.gauges.reminders_near == 0);
}

TEST_CASE("a standalone node peeks at what is durable, and a cluster node never peeks") {
  for (const bool is_standalone : {true, false}) {
    ShardSpec spec{{}, is_standalone ? nullptr : core_among_others()};
    spec.node.start();
    spec.add(1, {5});
    for (int i = 0; i < 20; ++i) spec.turns.pass(50);
    REQUIRE(spec.totals == Totals{5});
    const HungJournal hung{spec};
    spec.add(1, {2});
    spec.turns.run();
    const auto seen = spec.door.peek<Counter>(ShardSpec::id(1));
    CHECK((is_standalone ? seen && seen->state->total == 5 : !seen));
  }
}

// How long somebody was unused is no time of day.
TEST_CASE("given a clock that is set back, then nobody stays in memory for its sake") {
  for (const DurationMs ahead_ms : {DurationMs{0}, DurationMs{86'400'000}}) {
    CAPTURE(ahead_ms);
    RuntimeOptions options;
    options.passivate_idle_ms = 5'000;
    ShardSpec spec{options};
    spec.node.start();
    spec.turns.jump(ahead_ms);
    spec.add(1, {1});
    spec.turns.run();
    spec.turns.jump(-ahead_ms - 3'600'000);
    spec.add(2, {1});
    spec.turns.run();
    CHECK(spec.gauges.active_aggregates == 2);
    for (int i = 0; i < 8; ++i) spec.turns.pass(1'000);
    CHECK(spec.gauges.active_aggregates == 0);
  }
}

TEST_CASE("given a shard that is full, when alarms ring, then each is heard at once") {
  RuntimeOptions options;
  options.active_aggregates_max = 1;
  ShardSpec spec{options};
  spec.node.start();
  constexpr std::uint64_t alarms = 5;
  for (std::uint64_t number = 1; number <= alarms; ++number)
    spec.add(number, {10, spec.now() + 3'000});
  spec.turns.run();
  REQUIRE(spec.gauges.reminders_near == alarms);
  spec.add(9, {10});  // and one that stays
  spec.turns.run();
  for (int i = 0; i < 5; ++i) spec.turns.pass(1'000);
  CHECK(spec.gauges.reminders_near == 0);
  spec.totals.clear();
  for (std::uint64_t number = 1; number <= alarms; ++number) spec.get(number);
  spec.turns.run();
  CHECK(spec.totals == Totals(alarms, 11));
}

TEST_CASE("given an aggregate that is told to leave while it appends, then its answer is true") {
  RuntimeOptions options;
  options.active_aggregates_max = 1;
  ShardSpec spec{options};
  spec.node.start();
  for (std::uint64_t number = 1; number <= 10; ++number)
    for (int i = 0; i < 3; ++i) spec.add(number, {1});
  spec.turns.run();
  CHECK(spec.failures.empty());
  CHECK(spec.totals.size() == 30);
  spec.totals.clear();
  for (std::uint64_t number = 1; number <= 10; ++number) spec.get(number);
  spec.turns.run();
  CHECK(spec.totals == Totals(10, 3));
  CHECK(spec.gauges.append_queue == 0);
  CHECK(spec.gauges.asks_in_flight == 0);
}

TEST_CASE("given one who waits for more, when it leaves meanwhile, then he hears of it still") {
  RuntimeOptions options;
  options.active_aggregates_max = 1;
  ShardSpec spec{options};
  spec.node.start();
  spec.add(1, {1}, Reached{5});
  spec.turns.run();
  spec.add(2, {100});
  spec.turns.run();
  CHECK(spec.totals == Totals{100});
  spec.add(1, {4});
  spec.turns.run();
  CHECK(spec.totals == Totals{100, 5, 5});
}

// Nothing of an append is written when one of its streams is not as it was thought to be. Whoever
// shared it with the one to blame has done nothing wrong.
TEST_CASE("given one append of many commands, when one is to blame, then it alone fails") {
  ShardSpec spec;
  spec.node.start();
  spec.add(1, {Counter::fortune});
  spec.turns.run();
  REQUIRE(spec.totals == Totals{Counter::fortune});
  spec.totals.clear();
  for (const std::int64_t amount : {1, 10, 100}) spec.add(2, {amount});
  spec.add(2, {Counter::fortune});
  spec.add(2, {1'000});
  spec.turns.run();
  CHECK(spec.totals == Totals{1, 11, 111, 1'111});
  CHECK(spec.rejected == 1);
  CHECK(spec.gauges.appends_refused == 2);  // all of them, then the one
}

// The journal has what it was given and does not come back. What it has may be done; what waits
// behind it certainly is not.
TEST_CASE("given a stalled journal, then what it has is unknown, and what it has not is not done") {
  RuntimeOptions options;
  options.stalled_append_ms = 5'000;
  ShardSpec spec{options};
  spec.node.start();
  spec.turns.run();
  HungJournal hung{spec};
  spec.add(1, {1});
  spec.turns.run();
  spec.add(1, {2});
  spec.turns.run();
  CHECK(spec.answered() == 0);
  spec.gauges.commit_began_ms = 1;  // as the true one would say
  for (int i = 0; i < 20; ++i) spec.turns.pass(1'000);
  CHECK(spec.failures == std::vector{Failure::unknown, Failure::timed_out});
}

// Who decides by what was true under the old epoch must be gone before anybody does under the next.
TEST_CASE("given a shard that is led again, then it opens when all of the former time have gone") {
  ShardSpec spec;
  spec.node.start();
  spec.turns.run();
  HungJournal hung{spec};
  spec.add(1, {1});
  spec.turns.run();
  const Runtime& runtime = spec.node.runtime();
  spec.depose();
  caf::anon_send(runtime.shard_actors[0], Start{7});
  spec.turns.run();
  CHECK(runtime.epochs[0] == 0);
  spec.get(1);
  spec.turns.run();
  CHECK(spec.failures == std::vector{Failure::unavailable});
  caf::anon_send(hung.place, Deposed{});
  spec.turns.run();
  CHECK(runtime.epochs[0] == 7);
  CHECK(spec.failures.size() == 2);
  spec.get(1);
  spec.turns.run();
  CHECK(spec.rejected == 1);  // nothing was written
}

TEST_CASE("given many in memory, when their shard is deposed, then others need not wait for them") {
  ShardSpec spec{{.idle_actors_max = 1'000}};
  spec.node.start();
  spec.wake(1, 1'000);
  REQUIRE(spec.gauges.active_aggregates == 1'000);
  (void)spec.turns.take_longest_line();
  spec.depose();
  spec.turns.run();
  CHECK(spec.gauges.active_aggregates == 0);
  CHECK(spec.turns.take_longest_line() < 100);
}

TEST_CASE("given many in memory that are at work, when deposed, then what waits there is refused") {
  constexpr std::size_t busy = 200;
  ShardSpec spec;
  spec.node.start();
  spec.turns.run();
  HungJournal hung{spec};
  for (int round = 0; round < 2; ++round) {  // one command is in flight, and one waits
    for (std::uint64_t number = 1; number <= busy; ++number) spec.add(number, {1});
    spec.turns.run();
  }
  spec.depose();
  spec.turns.run();
  CHECK(spec.failures == std::vector(busy, Failure::unavailable));
}

TEST_CASE(
    "given many in memory, when their shard is deposed and led again at once, then it opens") {
  ShardSpec spec;
  spec.node.start();
  spec.wake(1, 200);
  spec.depose();
  caf::anon_send(spec.node.runtime().shard_actors[0], Start{7});
  spec.turns.run();
  CHECK(spec.node.runtime().epochs[0] == 7);
  spec.wake(1, 200);
  CHECK(spec.rejected == 400);
  CHECK(spec.gauges.active_aggregates == 200);
}

// Each that went had all others looked at: a node with 375,000 of them led nothing for half a
// minute. In processor time, which others take nothing from; it was 70 times as much.
TEST_CASE("given very many in memory, then it takes hardly more to end them than to wake them") {
  ShardSpec spec{{.idle_actors_max = 20'000}};
  spec.node.start();
  const std::clock_t began = std::clock();
  spec.wake(1, 20'000);
  const std::clock_t woken = std::clock();
  REQUIRE(spec.gauges.active_aggregates == 20'000);
  spec.depose();
  spec.turns.run();
  CHECK(spec.gauges.active_aggregates == 0);
  CHECK(std::clock() - woken < 10 * (woken - began));
}

// All were told each second. That took the time of those that a stalled node can still be read
// from.
TEST_CASE("given a stalled journal, then those are left in peace that owe no answer") {
  ShardSpec spec;
  spec.node.start();
  spec.wake(1, 100);
  for (std::uint64_t number = 101; number <= 200; ++number) spec.add(number, {1});
  spec.turns.run();
  HungJournal hung{spec};
  spec.add(201, {1});
  spec.turns.run();
  spec.gauges.commit_began_ms = 1;
  for (int i = 0; i < 20; ++i) spec.turns.pass(1'000);
  CHECK(spec.failures == std::vector{Failure::unknown});
  (void)spec.turns.take_longest_line();
  spec.turns.pass(1'000);
  CHECK(spec.turns.take_longest_line() < 10);
  CHECK(spec.gauges.active_aggregates == 201);
}

// Whoever is inside waits for the disk: nobody goes, so nobody comes in.
TEST_CASE("given a full shard that nobody leaves, then who waits at its door is refused in time") {
  RuntimeOptions options;
  options.active_aggregates_max = 1;
  ShardSpec spec{options};
  spec.node.start();
  spec.turns.run();
  HungJournal hung{spec};
  spec.add(1, {1});
  spec.turns.run();
  spec.add(2, {1});
  spec.get(3);
  spec.turns.run();
  CHECK(spec.answered() == 0);
  for (int i = 0; i < 12; ++i) spec.turns.pass(1'000);
  CHECK(spec.failures == std::vector{Failure::timed_out, Failure::timed_out});
}

// An order that a list on another node had just shown was not found.
TEST_CASE("given a birth that is applied during a round, then who has asked before finds it") {
  ShardSpec spec{{}, core_among_others()};
  spec.node.start();
  spec.turns.run();
  HungJournal hung{spec};
  SUBCASE("by a read") { spec.get(1); }
  SUBCASE("by a command") { spec.add(1, {0}); }
  spec.turns.run();
  REQUIRE(hung.rounds.size() == 1);
  const Counter::Event born = Counter::Added{7, 0};
  const Append birth{
      0, spec.journal->log_end(0).term, {{stream_of(ShardSpec::id(1)), 0, {encode(born)}}}, {}, {}};
  REQUIRE(spec.journal->write({&birth, 1}).front().has_value());
  hung.end_rounds();
  CHECK(spec.totals == Totals{7});
}

// Its client got 503 while a lead was handed over.
TEST_CASE("given a read in its round and an append that is refused, then the read goes on") {
  ShardSpec spec{{}, core_among_others()};
  spec.node.start();
  spec.add(1, {5});
  spec.turns.run();
  REQUIRE(spec.totals == Totals{5});
  HungJournal hung{spec};
  spec.add(1, {1});
  spec.get(1);
  spec.turns.run();
  caf::anon_send(hung.place, Deposed{});
  hung.end_rounds();
  CHECK(spec.failures == std::vector{Failure::unavailable});
  CHECK(spec.totals == Totals{5, 5});
}

// Its snapshot and its reminder had the alarm, and no replay had: nodes seemed to differ.
TEST_CASE("given an event is written as older nodes know it, then what that lacks is in no state") {
  ShardSpec spec;
  spec.node.start();
  cluster_version = Earlier<Counter::Added>::since - 1;
  spec.add(1, {3, spec.now() + 60'000});
  spec.turns.run();
  cluster_version = version_of_one_alone;
  REQUIRE(spec.totals == Totals{3});
  const auto snapshot = spec.journal->read_snapshot(0, stream_of(ShardSpec::id(1)))->value();
  CHECK(snapshot.state == encode_state(Counter::State{3, 0}));
}

}  // namespace shard_actor_test
