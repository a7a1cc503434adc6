// Any node takes any ask: what is led elsewhere is answered as if it were asked there, once, and
// never with more than is known.
#include "actors/runtime/routing/forwarding.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <thread>
#include <utility>
#include <vector>

#include "actors/runtime/replication/comparison.hpp"
#include "actors/runtime/scheduling/actor_threads.hpp"
#include "base/log/kept_lines.hpp"
#include "base/log/log.hpp"
#include "tests/runtime/forwarding_spec.hpp"
#include "tests/support/eventually.hpp"

namespace forwarding_test {

TEST_CASE("an aggregate that is led elsewhere answers as if it were asked there") {
  ForwardingSpec spec;
  CHECK(is_rejection(spec.ask(1, spec.add(0)), rejections::not_found, 0));
  CHECK(is_total(spec.ask(1, spec.add(5)), 5));
  CHECK(is_total(spec.ask(2, spec.add(1)), 6));
  CHECK(is_total(spec.get(3), 6));
  CHECK(is_rejection(spec.ask(3, spec.add(1), patience_ms, {}, Version{1}),
                     rejections::stale_version, 2));
  CHECK(is_total(spec.ask(3, spec.add(1), patience_ms, {}, Version{2}), 7));
  CHECK(spec.at(2).stored(spec.one) == 7);
  CHECK(spec.at(1).stored(spec.one) == 0);
  CHECK(spec.at(1).gauges.asks_forwarded == 2);
  CHECK(spec.at(2).gauges.asks_forwarded == 0);
  CHECK(spec.at(2).gauges.asks_of_peers == 5);
  for (const auto& node : spec.nodes) CHECK(node->gauges.asks_in_flight == 0);
}

TEST_CASE("whoever waits for more than his own command hears when it is so") {
  ForwardingSpec spec;
  const auto& heard = spec.ask(1, spec.add(1), patience_ms, Reached{3});
  CHECK(heard.empty());
  spec.ask(3, spec.add(1));
  CHECK(heard.empty());
  spec.ask(2, spec.add(1));
  CHECK(is_total(heard, 3));
}

// At the very millisecond of its deadline it was asked again and again: seed 208 of three simulated
// nodes with operators never ended.
TEST_CASE("an ask that is refused until its deadline is over then") {
  ForwardingSpec spec;
  spec.led_by(1);  // as all believe; and node 1 is about to hear that it does not
  caf::anon_send(spec.at(1).node->runtime().shard_actors[0], Deposed{});
  const auto& heard = spec.ask(1, spec.add(1), 100);
  spec.pass(100);
  CHECK(heard.empty());
  spec.pass(20);
  CHECK(is_failure(heard, Failure::timed_out));
}

TEST_CASE("an ask waits for a leader, and no longer than it is worth") {
  ForwardingSpec spec;
  spec.led_by(0);
  const auto& first = spec.ask(1, spec.add(1));
  spec.pass(1'000);
  CHECK(first.empty());
  CHECK(spec.at(1).gauges.asks_held == 1);
  spec.led_by(3);
  spec.pass(20);
  CHECK(is_total(first, 1));
  spec.led_by(0);
  const auto& second = spec.ask(1, spec.add(1));
  const auto& hasty = spec.ask(1, spec.add(1), 100);
  spec.pass(140);
  CHECK(is_failure(hasty, Failure::timed_out));
  spec.pass(RuntimeOptions{}.leader_wait_ms + 200);
  CHECK(is_failure(second, Failure::unavailable));
  CHECK(spec.at(1).gauges.asks_held == 0);
}

TEST_CASE("an ask does not wait for a shard that is down") {
  ForwardingSpec spec;
  spec.led_by(0);
  for (auto& shard : spec.at(1).node->runtime().lacks_leader) shard = true;
  CHECK(is_failure(spec.ask(1, spec.add(1)), Failure::unavailable));
  spec.led_by(3);
  CHECK(is_total(spec.ask(1, spec.add(1)), 1));
}

TEST_CASE("an effect is stamped after its cause, although its node's clock is hours behind") {
  ForwardingSpec spec;
  spec.led_by(3);
  REQUIRE(is_total(spec.ask(2, spec.add(1)), 1));
  spec.led_by(1);
  REQUIRE(is_total(spec.ask(2, spec.add(1)), 1));
  CHECK(spec.at(1).journal->newest_stamp() > spec.at(3).journal->newest_stamp());
}

TEST_CASE("a node that has lost its majority does not wait long for a leader") {
  ForwardingSpec spec;
  spec.led_by(0);
  spec.links.cut_off = 1;
  const auto &without = spec.ask(1, spec.add(1)), &with = spec.ask(2, spec.add(1));
  spec.pass(RuntimeOptions{}.cut_off_wait_ms + 220);
  CHECK(is_failure(without, Failure::unavailable));
  CHECK(with.empty());
}

TEST_CASE("whoever leads no longer says so, and the door asks the next one") {
  ForwardingSpec spec;
  spec.led_by(3);
  spec.at(1).believe(2);
  const auto& heard = spec.ask(1, spec.add(1));
  CHECK(heard.empty());
  spec.at(1).believe(3);
  spec.pass(20);
  CHECK(is_total(heard, 1));
  CHECK(spec.at(2).stored(spec.one) == 0);
  // Itself, too.
  spec.at(1).believe(1);
  caf::anon_send(spec.at(1).node->runtime().shard_actors[0], Deposed{});
  const auto& at_home = spec.ask(1, spec.add(1));
  CHECK(at_home.empty());
  spec.at(1).believe(3);
  spec.pass(20);
  CHECK(is_total(at_home, 2));
}

TEST_CASE("what no link takes has not happened, and is tried again") {
  ForwardingSpec spec;
  spec.links.cut(1, 2);
  spec.turns.run();
  const auto& heard = spec.ask(1, spec.add(1));
  spec.pass(500);
  CHECK(heard.empty());
  spec.links.join(1, 2);
  spec.pass(200);
  CHECK(is_total(heard, 1));
}

TEST_CASE("a session that ends leaves a command unknown, and repeats what may be repeated") {
  ForwardingSpec spec;
  spec.ask(1, Counter::Add{1, spec.turns.clock().now_ms() + 86'400'000});
  spec.let(FrameKind::answer, Fate::waits);
  const auto& reminder = spec.ask(1, spec.remind());
  const auto& command = spec.ask(1, spec.add(1));
  const auto& versioned = spec.ask(1, spec.remind(), patience_ms, {}, Version{2});
  const auto& read = spec.get(1);
  spec.links.cut(1, 2);
  spec.turns.run();
  CHECK(is_failure(command, Failure::unknown));
  CHECK(is_failure(versioned, Failure::unknown));
  CHECK(reminder.empty());
  CHECK(read.empty());
  spec.links.weather({});
  spec.links.join(1, 2);
  spec.pass(200);
  CHECK(is_total(reminder, 3));  // it had happened, and counts once
  CHECK(is_total(read, 3));
}

TEST_CASE("a repeated command that nobody takes any more stays unknown") {
  ForwardingSpec spec;
  spec.ask(1, spec.add(1));
  spec.let(FrameKind::answer, Fate::waits);
  const auto& reminder = spec.ask(1, spec.remind());
  const auto& read = spec.get(1);
  spec.links.cut(1, 2);
  spec.pass(RuntimeOptions{}.leader_wait_ms + 200);
  CHECK(is_failure(reminder, Failure::unknown));
  CHECK(is_failure(read, Failure::unavailable));
}

TEST_CASE("what is lost on the way is unknown when its time is over, whatever the clock says") {
  ForwardingSpec spec;
  spec.let(FrameKind::ask, Fate::is_lost);
  const auto& command = spec.ask(1, spec.add(1), 2'000);
  const auto& read = spec.get(1, 2'000);
  spec.at(1).clock.wrong_ms -= 86'400'000;
  spec.pass(1'980);
  CHECK(command.empty());
  spec.pass(60);
  CHECK(is_failure(command, Failure::unknown));
  CHECK(is_failure(read, Failure::timed_out));
}

TEST_CASE("a read whose answer does not come is asked again, and an answer to the first is late") {
  ForwardingSpec spec;
  spec.ask(1, spec.add(1));
  spec.let(FrameKind::answer, Fate::waits);
  const auto& read = spec.get(1);
  spec.ask(2, spec.add(1));
  spec.links.weather({});
  spec.pass(1'020);
  CHECK(is_total(read, 2));
  spec.links.release();
  spec.turns.run();
  CHECK(read.size() == 1);
}

TEST_CASE(
    "a read at a leader that is silent goes to the next one at once, and a command does not") {
  ForwardingSpec spec;
  spec.led_by(3);
  spec.ask(1, spec.add(5));
  spec.led_by(2);
  spec.let(FrameKind::ask, Fate::is_lost);
  const auto& read = spec.get(1);
  const auto& command = spec.ask(1, spec.add(1));
  spec.links.weather({});
  spec.led_by(3);
  spec.pass(40);
  CHECK(is_total(read, 5));
  CHECK(command.empty());
}

TEST_CASE("an answer counts when it comes from whom was asked") {
  ForwardingSpec spec;
  std::uint64_t number = 0;
  spec.links.weather([&](const Parcel& parcel) {
    if (parcel.kind == FrameKind::ask) number = number_of_ask(parcel.frame);
    return parcel.kind == FrameKind::answer && parcel.from == 2 ? Fate::waits : Fate::arrives;
  });
  const auto& heard = spec.ask(1, spec.add(1));
  const auto lie = encode(AnswerFrame{number, std::unexpected(Refusal{Failure::timed_out, 0, {}})});
  CHECK(spec.links.of(3)->send(1, FrameKind::answer, lie));
  spec.turns.run();
  CHECK(heard.empty());
  spec.links.release();
  spec.turns.run();
  CHECK(is_total(heard, 1));
}

TEST_CASE("time travels as what is left of it, less what was spent before") {
  ForwardingSpec spec;
  spec.led_by(0);
  const auto& heard = spec.ask(1, spec.add(1), 3'000, Reached{9});
  spec.pass(2'000);
  spec.led_by(2);
  spec.pass(20);
  CHECK(spec.at(2).stored(spec.one) == 1);
  spec.pass(960);
  CHECK(heard.empty());
  spec.pass(60);
  CHECK(is_failure(heard, Failure::unknown));
}

TEST_CASE("a node has so many asks at another one, and no more") {
  RuntimeOptions options;
  options.peer_asks_max = 2;
  ForwardingSpec spec{options};
  const auto wait = [&]() -> auto& { return spec.ask(1, spec.add(1), patience_ms, Reached{9}); };
  for (int i = 0; i < 2; ++i) CHECK(wait().empty());
  CHECK(is_failure(wait(), Failure::overloaded));
  CHECK(is_total(spec.ask(3, spec.add(7)), 9));  // that is another one's
  CHECK(is_total(wait(), 10));
  spec.let(FrameKind::answer, Fate::is_lost);
  for (int i = 0; i < 2; ++i) CHECK(spec.ask(1, spec.add(1)).empty());
  CHECK(is_failure(spec.ask(1, spec.add(1)), Failure::overloaded));
}

// One buyer repeated one payment 4,096 times. Until it was settled this node could ask the one that
// led his order for nothing, in anybody's name.
TEST_CASE("whoever waits for an outcome at another node keeps nobody else from asking it") {
  RuntimeOptions options;
  options.peer_asks_max = 2;
  ForwardingSpec spec{options};
  for (int i = 0; i < 2; ++i) CHECK(spec.ask(1, spec.add(1), patience_ms, Reached{9}).empty());
  CHECK(is_total(spec.get(1), 2));
  CHECK(is_total(spec.ask(1, spec.add(1)), 3));
}

TEST_CASE("a node takes so many asks of another one, whatever that one's limit is") {
  RuntimeOptions options;
  options.peer_asks_max = 2;
  std::vector<std::string> answers;
  ForwardingSpec spec{options};
  spec.links.weather([&](const Parcel& parcel) {
    if (parcel.kind == FrameKind::answer) answers.push_back(parcel.frame);
    return Fate::arrives;
  });
  AskFrame frame;
  frame.to = stream_of(spec.id);
  frame.body = encode_command(spec.add(1));
  frame.left_ms = patience_ms;
  frame.until = ByteWriter{}.i64(9).take();
  for (frame.number = 1; frame.number <= 3; ++frame.number)
    CHECK(spec.links.of(1)->send(2, FrameKind::ask, encode(frame)));
  spec.turns.run();
  REQUIRE(answers.size() == 1);
  const auto answer = parse_answer(answers[0]);
  REQUIRE(answer.has_value());
  CHECK(answer->number == 3);
  CHECK((answer->answer.error().why == std::variant<Rejection, Failure>{Failure::overloaded}));
  CHECK(spec.at(2).stored(spec.one) == 2);
  // When those have been answered, as many are taken again: whoever was refused has no place.
  spec.ask(2, spec.add(7));
  CHECK(answers.size() == 3);
  frame.until = ByteWriter{}.i64(99).take();
  for (; frame.number <= 5; ++frame.number)
    CHECK(spec.links.of(1)->send(2, FrameKind::ask, encode(frame)));
  spec.turns.run();
  CHECK(answers.size() == 3);
  CHECK(spec.at(2).stored(spec.one) == 11);
}

// Else a node that has lost as many asks as it may have at another one could ask it for nothing any
// more, until it was started again.
TEST_CASE("given asks that were lost, whatever way, then others have their places") {
  RuntimeOptions options;
  options.peer_asks_max = 2;
  ForwardingSpec spec{options};
  const auto lose_as_many_as_may_be = [&](FrameKind kind) {
    spec.let(kind, Fate::is_lost);
    for (int i = 0; i < 2; ++i) CHECK(spec.ask(1, spec.add(1), 500).empty());
    CHECK(is_failure(spec.ask(1, spec.add(1), 500), Failure::overloaded));
  };
  SUBCASE("their time is over") {
    lose_as_many_as_may_be(FrameKind::ask);
    spec.pass(600);
  }
  SUBCASE("their answers came too late") {
    lose_as_many_as_may_be(FrameKind::answer);
    spec.pass(600);
  }
  SUBCASE("their session has ended") {
    lose_as_many_as_may_be(FrameKind::ask);
    spec.links.cut(1, 2);
    spec.turns.run();
    spec.links.join(1, 2);
  }
  spec.links.weather({});
  const auto& heard = spec.ask(1, spec.add(1));
  REQUIRE(heard.size() == 1);
  CHECK(heard.front().has_value());
}

TEST_CASE("what can't be understood is refused as not done, and harms nobody") {
  std::vector<std::uint64_t> refused;
  ForwardingSpec spec;
  spec.links.weather([&](const Parcel& parcel) {
    if (parcel.kind != FrameKind::answer) return Fate::arrives;
    const auto frame = parse_answer(parcel.frame);
    if (frame && !frame->answer &&
        frame->answer.error().why == std::variant<Rejection, Failure>{Failure::unavailable})
      refused.push_back(frame->number);
    return Fate::arrives;
  });
  AskFrame sound;
  sound.to = stream_of(spec.id);
  sound.body = encode_command(spec.add(1));
  std::vector<std::string> frames = {"", "short"};
  std::uint64_t number = 0;
  const auto with = [&](auto change) {
    AskFrame frame = sound;
    change(frame);
    frame.number = ++number;
    frames.push_back(encode(frame));
  };
  with([](AskFrame& frame) { frame.to = "c"; });
  with([](AskFrame& frame) { frame.to = "?123456789012"; });
  with([](AskFrame& frame) { frame.body = "?"; });
  with([](AskFrame& frame) { frame.body[1] = 9; });  // a command of a later program
  with([](AskFrame& frame) { frame.until = "?"; });
  with([](AskFrame& frame) { frame.left_ms = -1; });
  with([](AskFrame& frame) { frame.left_ms = ask_ms_max + 1; });
  with([](AskFrame& frame) { frame.what = AskFrame::What::question; });
  with([](AskFrame& frame) { frame.what = AskFrame::What::get; });
  with([](AskFrame& frame) { frame.what = AskFrame::What::lines; });
  with([](AskFrame& frame) { frame.what = AskFrame::What::records; });
  with([](AskFrame& frame) { frame.trace.id = RequestId{"a b"}; });
  with([](AskFrame& frame) { frame.trace = {RequestId{"a"}, Traceparent{"00-"}}; });
  with([](AskFrame&) {});
  frames.back().push_back('?');
  for (const auto& frame : frames) {
    CHECK(spec.links.of(1)->send(2, FrameKind::ask, frame));
    CHECK(spec.links.of(1)->send(2, FrameKind::answer, frame));
  }
  spec.turns.run();
  CHECK(refused.size() == number);
  CHECK(spec.at(2).stored(spec.one) == 0);
  CHECK(is_total(spec.ask(1, spec.add(1)), 1));
}

TEST_CASE("an answer that can't be read leaves open what became of a command") {
  ForwardingSpec spec;
  std::uint64_t number = 0;
  spec.links.weather([&](const Parcel& parcel) {
    if (parcel.kind == FrameKind::ask) number = number_of_ask(parcel.frame);
    return parcel.kind == FrameKind::answer ? Fate::is_lost : Fate::arrives;
  });
  const auto& first = spec.ask(1, spec.add(1));
  const std::uint64_t asked_first = number;
  const auto& second = spec.ask(1, spec.add(1));
  spec.links.weather({});
  const auto answer = [&](std::uint64_t asked, Answered<Told> told) {
    CHECK(
        spec.links.of(2)->send(1, FrameKind::answer, encode(AnswerFrame{asked, std::move(told)})));
    spec.turns.run();
  };
  answer(asked_first, Told{1, "no state"});
  CHECK(is_failure(first, Failure::unknown));
  constexpr auto of_a_later_program = static_cast<Rejection>(999);
  answer(number, std::unexpected(Refusal{of_a_later_program, 0, {}}));
  CHECK(is_failure(second, Failure::unknown));
}

TEST_CASE("a door asks the one on the node that leads a slot") {
  ForwardingSpec spec;
  std::vector<Told> told;
  const auto ask = [&](NodeNumber number) {
    spec.at(number).door->question(7, "how many?", spec.at(number).clock.now_ms() + patience_ms,
                                   [&](Answered<Told> answer) { told.push_back(*answer); });
    spec.turns.run();
  };
  ask(1);
  ask(2);
  CHECK((told == std::vector{Told{2, "how many?"}, Told{2, "how many?"}}));
  spec.at(1).believe(3);  // who does not lead it
  ask(1);
  CHECK(told.size() == 2);
  spec.at(1).believe(2);
  spec.pass(20);
  CHECK(told.size() == 3);
}

TEST_CASE("what one node tells all, each other that is there hears once") {
  using News = std::vector<std::string>;
  ForwardingSpec spec;
  const auto tell = [&](const std::string& news) {
    spec.at(1).node->runtime().forwarding->tell_others(news);
    spec.turns.run();
  };
  tell("rain");
  CHECK(spec.at(1).news.empty());
  spec.at(1).node->on_session(2, 0);  // the session ends
  spec.let(FrameKind::answer, Fate::is_lost);
  tell("sun");
  spec.pass(patience_ms);
  CHECK(spec.at(2).news == News{"rain"});
  CHECK(spec.at(3).news == News{"rain", "sun"});
}

TEST_CASE("the log of whoever leads an aggregate says for whose request it was asked") {
  log::start("off", log::Format::text);  // kept they are all the same
  log::keep_lines();
  ForwardingSpec spec;
  const auto& sent = spec.ask_for("sent", 1, spec.add(5));
  spec.turns.run();
  CHECK(is_total(sent, 5));
  spec.led_by(0);
  const auto& held = spec.ask_for("held", 1, spec.add(1));
  spec.turns.run();
  spec.led_by(3);
  spec.pass(200);
  CHECK(is_total(held, 1));
  for (const std::string request : {"sent", "held"}) {
    CAPTURE(request);
    const auto lines = log::lines_of(request);
    REQUIRE(lines.size() == 1);
    CHECK(lines[0].text.starts_with("handled a forwarded request what=Counter shard=0 us="));
    CHECK(lines[0].text.ends_with(" outcome=done id=" + request));
  }
  const auto& at_home = spec.ask_for("at-home", 3, spec.add(1));
  spec.turns.run();
  CHECK(is_total(at_home, 2));
  CHECK(log::lines_of("at-home").empty());
  log::stop();
}

TEST_CASE("a node without a session is not asked for its log") {
  ForwardingSpec spec;
  std::vector<AskFrame> asks;
  spec.links.weather([&](const Parcel& parcel) {
    if (parcel.kind == FrameKind::ask) asks.push_back(*parse_ask(parcel.frame));
    return Fate::arrives;
  });
  spec.at(1).node->on_session(2, 0);
  std::vector<bool> told;
  const auto ask_for_lines = [&](NodeNumber node) {
    auto& runtime = spec.at(1).node->runtime();
    runtime.forwarding->ask_for_lines(node, "r1", spec.at(1).clock.now_ms() + patience_ms,
                                      [&](const auto& lines) { told.push_back(!!lines); });
    spec.turns.run();
  };
  ask_for_lines(2);
  CHECK(told == std::vector{false});
  ask_for_lines(1), ask_for_lines(3);
  CHECK(told == std::vector{false, true, true});
  CHECK(asks.size() == 1);
}

TEST_CASE("nodes notice that one of them holds other records, or can't read its own") {
  ForwardingSpec spec;
  // Each does it by itself: two of them the same, the third another thing.
  for (const auto& node : spec.nodes) {
    node->clock.wrong_ms = 0;
    node->believe(node->number);
    spec.ask(node->number, spec.add(node->number == 3 ? 6 : 5));
  }
  const auto unlike_after_a_look = [&] {
    Comparison comparison{/*every_ms=*/1'000};
    comparison.look(spec.at(1).node->runtime());
    spec.turns.run();
    return comparison.unlike();
  };
  CHECK(unlike_after_a_look() == 1);
  spec.at(3).node->on_session(1, 0);
  spec.at(1).node->on_session(3, 0);
  CHECK(unlike_after_a_look() == 0);  // who is not there says nothing
  WriteBatch loss;
  loss.erase(Family::journal, keys::journal(0, 0));
  REQUIRE(spec.at(2).store.write(loss).has_value());
  CHECK(unlike_after_a_look() == 1);
  REQUIRE(spec.at(1).store.write(loss).has_value());
  CHECK(unlike_after_a_look() == 1);
}

TEST_CASE("a node notices a snapshot of its own that does not follow from its records") {
  ForwardingSpec spec;
  for (const auto& node : spec.nodes) {
    node->clock.wrong_ms = 0;
    node->believe(node->number);
    spec.ask(node->number, spec.add(5));
  }
  auto& store = spec.at(2).store;
  WriteBatch change;
  for (auto kept = store.scan(Family::snapshots, {}); kept->valid(); kept->next())
    change.put(Family::snapshots, std::string{kept->key()},
               keys::snapshot_value(1, encode_state(Counter::State{6})));
  REQUIRE(store.write(change).has_value());
  spec.at(2).believe(1);  // also where it does not lead
  Comparison comparison{/*every_ms=*/1'000};
  comparison.look(spec.at(2).node->runtime());
  spec.turns.run();
  CHECK(comparison.unlike() == 1);
}

// The rest of its shard was passed over, in each round again.
TEST_CASE("what lies behind a record that a node can't read any more is compared all the same") {
  ForwardingSpec spec;
  for (const auto& node : spec.nodes) {
    node->clock.wrong_ms = 0;
    node->believe(node->number);
    spec.ask(node->number, spec.add(5));
    spec.ask(node->number, spec.add(node->number == 1 ? 6 : 7));
  }
  WriteBatch loss;
  loss.erase(Family::journal, keys::journal(0, 0));
  REQUIRE(spec.at(1).store.write(loss).has_value());
  Comparison comparison{/*every_ms=*/1};
  CHECK(eventually([&] {
    const auto before = comparison.unlike();
    comparison.look(spec.at(1).node->runtime());
    spec.turns.run();
    return comparison.unlike() == before + 2;  // both others hold another one there
  }));
}

TEST_CASE("a reader looks when the node knows all that anybody was answered") {
  std::vector<std::function<void(bool)>> rounds;
  ForwardingSpec spec;
  auto& runtime = const_cast<Runtime&>(spec.at(1).node->runtime());
  runtime.fence = [&](std::function<void(bool)> then) { rounds.push_back(std::move(then)); };
  std::vector<Answered<int>> heard;
  const auto read = [&](const caf::actor& pool) {
    spec.at(1).door->run<int>(
        pool, "somebody", [&](Answered<int> value) { heard.push_back(std::move(value)); },
        [] { return Answered<int>{7}; });
    spec.turns.run();
  };
  read(runtime.lists);
  read(runtime.readers);
  CHECK(heard.empty());
  REQUIRE(rounds.size() == 2);
  rounds[0](true);
  rounds[1](false);
  spec.turns.run();
  REQUIRE(heard.size() == 2);
  CHECK((!heard[0] &&
         heard[0].error().why == std::variant<Rejection, Failure>{Failure::unavailable}));
  CHECK((heard[1] && *heard[1] == 7));
  read(runtime.duty);  // what is no read of a client's waits for nothing
  CHECK(heard.size() == 3);
}

// Their clients heard that nobody knows, in the middle of an orderly restart.
TEST_CASE("a node that stops gives the others what it owes them first") {
  ForwardingSpec spec;
  const auto& heard = spec.ask(1, spec.add(1), patience_ms, Reached{3});
  const Runtime& runtime = spec.at(2).node->runtime();
  bool has_stopped = false;
  spec.turns.system().spawn([&](caf::event_based_actor* self) {
    self->request(spawn_forwarding_actor(self->system(), runtime), caf::infinite, Stop{})
        .then([&](Stopped) { has_stopped = true; });
  });
  spec.pass(40);
  CHECK_FALSE(has_stopped);
  spec.ask(2, spec.add(2));
  spec.pass(40);
  CHECK(is_total(heard, 3));
  CHECK(has_stopped);
}

TEST_CASE("a node that goes has answered everybody, and says nothing more") {
  ForwardingSpec spec;
  spec.let(FrameKind::answer, Fate::waits);
  const auto& command = spec.ask(1, spec.add(1));
  const auto& read = spec.get(1);
  spec.at(1).believe(0);
  const auto& held = spec.ask(1, spec.add(1));
  spec.at(3).believe(1);
  spec.at(1).believe(1);
  spec.let(FrameKind::ask, Fate::arrives);
  const auto& of_another = spec.ask(3, spec.add(1), patience_ms, Reached{9});
  spec.at(1).node->kill();
  CHECK(is_failure(command, Failure::unknown));
  CHECK(is_failure(read, Failure::unavailable));
  CHECK(is_failure(held, Failure::unavailable));
  spec.turns.run();
  CHECK(
      of_another.empty());  // its watcher is gone with it, and that says nothing about the command
  const auto& too_late = spec.ask(3, spec.add(1));  // is refused, and so asked again
  spec.links.detach(1);
  spec.turns.run();
  CHECK(is_failure(of_another, Failure::unknown));
  CHECK(too_late.empty());
}

// Real threads, links that come and go, leaders that change their minds.
TEST_CASE("every ask is answered once, whatever happens, also when its node stops") {
  constexpr int askers = 4, asks = 2'000;
  std::atomic<int> done{0}, twice{0}, open{askers * asks};
  std::atomic<std::int64_t> added{0}, unknown{0};
  ActorThreads threads{2};
  WallClock clock;
  MemoryLinks links{threads.system()};
  RuntimeOptions options;
  options.leader_wait_ms = 500;
  std::vector<std::unique_ptr<OneNode>> nodes;
  for (NodeNumber self = 1; self <= 3; ++self)
    nodes.push_back(std::make_unique<OneNode>(threads.system(), links, clock, self, 3, options));
  for (const auto& node : nodes) node->believe(2);

  std::vector<std::thread> all;
  for (int asker = 0; asker < askers; ++asker)
    all.emplace_back([&, asker] {
      OneNode& at = *nodes[static_cast<std::size_t>(asker % 3)];
      for (int i = 0; i < asks; ++i) {
        auto times = std::make_shared<std::atomic<int>>(0);
        at.door->ask<Counter>(CounterId::mint(0, 0, 1), Counter::Add{1},
                              {at.clock.now_ms() + patience_ms, {}}, {}, [&, times](Answer answer) {
                                if (times->fetch_add(1) != 0) ++twice;
                                if (answer) ++added;
                                const auto* failure =
                                    answer ? nullptr : std::get_if<Failure>(&answer.error().why);
                                if (failure && *failure == Failure::unknown) ++unknown;
                                ++done;
                                --open;
                              });
      }
    });
  for (int round = 0; done < askers * asks / 2; ++round) {
    links.cut(1, 2);
    nodes[0]->believe(round % 2 == 0 ? 0 : 2);
    links.join(1, 2);
    std::this_thread::yield();
  }
  nodes[0]->believe(2);
  for (auto& thread : all) thread.join();
  for (const auto& node : nodes) {
    node->door->close();
    CHECK(node->node->stop(patience_ms, {}));
  }
  CHECK(eventually([&] { return open == 0; }));
  CHECK(twice == 0);
  // What was answered as done is done, and what was refused is not.
  CHECK(nodes[1]->stored(1) >= added);
  CHECK(nodes[1]->stored(1) <= added + unknown);
  for (NodeNumber self = 1; self <= 3; ++self) links.detach(self);
}

}  // namespace forwarding_test
