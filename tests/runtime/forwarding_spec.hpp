// Three nodes that pass asks on to each other, on the test's thread.
#pragma once

#include <atomic>
#include <deque>
#include <utility>
#include <vector>

#include "actors/runtime/door.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "tests/runtime/counters.hpp"
#include "tests/support/led_by_hand.hpp"
#include "tests/support/memory_links.hpp"

namespace forwarding_test {

using namespace usher;
using namespace usher::counters;
using namespace usher::testing;

inline constexpr DurationMs patience_ms = 10'000;
using Answer = Answered<Seen<Counter>>;
using Fate = MemoryLinks::Fate;

// Each node has a clock of its own, which is wrong.
struct WrongClock final : Clock {
  WrongClock(const Clock& the_true, DurationMs wrong) : true_one(the_true), wrong_ms(wrong) {}
  [[nodiscard]] std::int64_t now_us() const override {
    return true_one.now_us() + wrong_ms.load() * 1000;
  }
  const Clock& true_one;
  std::atomic<DurationMs> wrong_ms;
};

// Everything that one node has. Its journal is its own: what another one leads it does not see.
struct OneNode {
  OneNode(caf::actor_system& system, MemoryLinks& all, const Clock& time, NodeNumber self,
          NodeNumber nodes, RuntimeOptions wanted)
      : clock(time, self * 3'600'000), links(all), number(self), options(wanted) {
    options.shard_count = shards;
    JournalOptions journal_options;
    journal_options.shard_count = shards;
    journal_options.clock_us = [this] { return clock.now_us(); };
    journal = *Journal::open(store, journal_options);
    node = std::make_unique<RuntimeNode>(
        system,
        RuntimeParts{.clock = clock,
                     .journal = *journal,
                     .options = options,
                     .reminder_rules = {},
                     .gauges = gauges,
                     .on_committed = {},
                     .cluster = {self, nodes, links.of(self)},
                     .on_question = [self](const std::string& question, TimeMs,
                                           Callback<Told> done) { done(Told{self, question}); },
                     .on_news = [this](const std::string& told) { news.push_back(told); }},
        hosting_of<Counters>());
    door = std::make_unique<Door>(node->runtime(), self);
    links.attach(self, node->listener());
    open_by_hand(node->runtime());
    node->start();
  }
  static constexpr ShardNumber shards = 2;

  void believe(NodeNumber leader) const {
    for (auto& shard : node->runtime().leaders) shard = leader;
  }
  [[nodiscard]] std::int64_t stored(std::uint64_t counter) const {
    const auto seen = stored_aggregate<Counter>(*journal, 0, CounterId::mint(0, 0, counter));
    return seen && seen->state ? seen->state->total : 0;
  }

  WrongClock clock;
  MemoryLinks& links;
  const NodeNumber number;
  RuntimeOptions options;
  MemoryStore store{std::make_shared<MemoryDisk>()};
  std::unique_ptr<Journal> journal;
  Gauges gauges;
  std::unique_ptr<RuntimeNode> node;
  std::unique_ptr<Door> door;
  std::vector<std::string> news;  // that it was told
};

// Three nodes on the test's thread. The leaders are whom the test says.
struct ForwardingSpec {
  explicit ForwardingSpec(RuntimeOptions options = {}) {
    options.simulated = true;
    for (NodeNumber self = 1; self <= 3; ++self)
      nodes.push_back(
          std::make_unique<OneNode>(turns.system(), links, turns.clock(), self, 3, options));
    led_by(2);
    turns.run();
  }
  ~ForwardingSpec() {
    links.weather({});
    turns.end_all();
  }

  OneNode& at(NodeNumber number) { return *nodes[number - 1]; }
  void led_by(NodeNumber leader) {
    for (const auto& each : nodes) each->believe(leader);
  }

  // What somebody has heard; once is enough.
  using Heard = std::vector<Answer>;
  Heard& ask(NodeNumber number, Counter::Command command, DurationMs within_ms = patience_ms,
             std::optional<Reached> until = {}, std::optional<Version> if_version = {}) {
    auto& heard = all.emplace_back();
    const TimeMs deadline = at(number).clock.now_ms() + within_ms;
    at(number).door->ask<Counter>(id, std::move(command), {deadline, if_version}, until,
                                  [&heard](Answer answer) { heard.push_back(std::move(answer)); });
    turns.run();
    return heard;
  }
  Heard& get(NodeNumber number, DurationMs within_ms = patience_ms) {
    auto& heard = all.emplace_back();
    at(number).door->get<Counter>(id, at(number).clock.now_ms() + within_ms,
                                  [&heard](Answer answer) { heard.push_back(std::move(answer)); });
    turns.run();
    return heard;
  }
  // For the request of that id: the door's thread knows it, and no other one does.
  Heard& ask_for(const char* request, NodeNumber number, Counter::Command command) {
    auto& heard = all.emplace_back();
    const Trace trace{RequestId{request}, {}};
    const Tracing tracing{trace};
    at(number).door->ask<Counter>(id, std::move(command),
                                  {at(number).clock.now_ms() + patience_ms, {}},
                                  [&heard](Answer answer) { heard.push_back(std::move(answer)); });
    return heard;
  }
  static Counter::Command add(std::int64_t amount) { return Counter::Add{amount}; }
  static Counter::Command remind() { return Counter::Remind{ReminderName::alarm}; }
  void let(FrameKind kind, Fate fate) {
    links.weather([=](const Parcel& parcel) { return parcel.kind == kind ? fate : Fate::arrives; });
  }
  void pass(DurationMs ms) {
    for (; ms > 0; ms -= 20) turns.pass(std::min<DurationMs>(ms, 20));
  }

  static constexpr std::uint64_t one = 1;
  const CounterId id = CounterId::mint(0, 0, one);
  std::deque<Heard> all;  // a node that ends still answers
  TurnByTurn turns;
  MemoryLinks links{turns.system()};
  std::vector<std::unique_ptr<OneNode>> nodes;
};

inline bool is_total(const ForwardingSpec::Heard& heard, std::int64_t total) {
  return heard.size() == 1 && heard[0] && heard[0]->state->total == total;
}
inline bool is_failure(const ForwardingSpec::Heard& heard, Failure failure) {
  return heard.size() == 1 && !heard[0] &&
         heard[0].error().why == std::variant<Rejection, Failure>{failure};
}
inline bool is_rejection(const ForwardingSpec::Heard& heard, Rejection rejection, Version version) {
  return heard.size() == 1 && !heard[0] && heard[0].error().version == version &&
         heard[0].error().why == std::variant<Rejection, Failure>{rejection};
}

}  // namespace forwarding_test
