// Who gets which event, and when (actors/market/events/subscriptions/dispatcher.hpp). Time stands
// still but where a test lets it pass; a row is durable when `sync` says so.
#include "actors/market/events/subscriptions/dispatcher.hpp"

#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <vector>

#include "base/bytes.hpp"

namespace dispatcher_test {

using namespace usher;

namespace {

constexpr DurationMs wait = 5'000;

LoggedEvent event(Place place, const std::string& stream) {
  auto record = std::make_shared<Record>();
  record->offset = place / 2;
  record->stream = stream;
  record->version = place / 2 + 1;
  return {0, place, std::move(record)};
}

Subscription::Definition definition(std::uint64_t deliveries_max = 3) {
  Subscription::Definition made;
  made.subjects = {"*"};
  made.ack_wait_ms = wait;
  made.in_flight_max = 3;
  made.deliveries_max = deliveries_max;
  return made;
}

Position beginning() {
  Position position;
  position.generation = 1;
  position.longest_wait_ms = wait;
  position.marks = {0};
  return position;
}

struct Given {
  explicit Given(Subscription::Definition made = definition())
      : dispatcher{std::move(made), beginning(), {}, 0} {}

  // What the log has, in this order: its places are 0, 2, 4 ...
  void log(const std::vector<std::string>& streams) {
    for (const auto& stream : streams) {
      CHECK(dispatcher.pass(event(next, stream)));
      next += 2;
    }
  }
  void sync() {
    const auto position = dispatcher.write(now);
    if (!position) return;
    row = *position;
    dispatcher.written();
  }
  std::vector<Place> take(std::size_t limit = 10) {
    std::vector<Place> places;
    leases = dispatcher.take(limit, now);
    for (const auto& lease : leases) places.push_back(lease.event.place);
    return places;
  }
  void pass(DurationMs ms) {
    now += ms;
    dispatcher.pass_time(now);
  }

  TimeMs now = 0;
  Place next = 0;
  Position row;
  std::vector<Lease> leases;
  Dispatcher dispatcher;
};
using Taken = std::vector<Place>;

}  // namespace

TEST_CASE("an event is handed out when the row that lists it is durable, to one member") {
  Given it;
  it.log({"a", "b"});
  CHECK(it.take() == Taken{});
  it.sync();
  CHECK(it.take(1) == Taken{0});
  CHECK(it.take() == Taken{2});
  CHECK(it.take() == Taken{});
  CHECK(it.row.unsettled.size() == 2);
}

TEST_CASE("of an aggregate the next event comes when the one before is settled, durably") {
  Given it;
  it.log({"a", "a"});
  it.sync();
  CHECK(it.take() == Taken{0});
  const auto revision = it.dispatcher.acknowledge(it.leases[0].id);
  REQUIRE(revision);
  CHECK(*revision > it.dispatcher.durable());
  const auto questions = it.dispatcher.questions();
  REQUIRE(questions.size() == 1);
  CHECK(questions[0].place == 0);
  CHECK(questions[0].below == 3);
  CHECK(it.dispatcher.questions().empty());  // once
  it.dispatcher.answer("a", event(2, "a"));
  CHECK(it.take() == Taken{});
  it.sync();
  CHECK(*revision <= it.dispatcher.durable());
  CHECK(it.take() == Taken{2});
}

TEST_CASE("a settled event without a next one leaves the row") {
  Given it;
  it.log({"a"});
  it.sync();
  it.take();
  CHECK(it.dispatcher.acknowledge(it.leases[0].id));
  CHECK(it.dispatcher.questions().empty());
  it.sync();
  CHECK(it.row.unsettled.empty());
  CHECK(it.row.marks == Places{1});
}

TEST_CASE("a lease that nobody was given settles nothing") {
  Given it;
  it.log({"a", "b"});
  it.sync();
  CHECK(it.take(1) == Taken{0});
  auto guessed = it.leases[0].id;
  guessed.place = 2;
  for (guessed.serial = 0; guessed.serial < 3; ++guessed.serial) {
    CAPTURE(guessed.serial);
    CHECK_FALSE(it.dispatcher.acknowledge(guessed));
  }
  CHECK(it.take() == Taken{2});
}

TEST_CASE("without a word an event comes again, alone, and late words of its member still count") {
  Given it;
  it.log({"a", "b"});
  it.sync();
  CHECK(it.take() == Taken{0, 2});
  const auto first = it.leases;
  it.pass(wait - 1);
  it.sync();
  CHECK(it.take() == Taken{});
  it.pass(1);
  CHECK(it.take() == Taken{});  // its number is not durable yet
  it.sync();
  CHECK(it.take() == Taken{0});
  CHECK(it.leases[0].id.delivery == 2);
  CHECK_FALSE(it.dispatcher.acknowledge(first[0].id));  // another has it
  CHECK(it.dispatcher.acknowledge(first[1].id));        // nobody has
  CHECK(it.dispatcher.acknowledge(it.leases[0].id));
  CHECK_FALSE(it.dispatcher.acknowledge(it.leases[0].id));
}

TEST_CASE("a member keeps an event for as long as it says so, and no longer than it may") {
  Given it;
  it.log({"a"});
  it.sync();
  it.take();
  const auto lease = it.leases[0].id;
  it.pass(wait - 1);
  CHECK(it.dispatcher.extend(lease, 2 * wait, it.now) == wait);
  it.pass(wait - 1);
  // It was told that its lease had ended: from the first moment, with the longest wait there is.
  CHECK(it.dispatcher.extend(lease, 2 * wait, it.now) == 2);
  it.pass(1);
  CHECK(it.dispatcher.in_flight() == 1);
  it.pass(1);
  CHECK(it.dispatcher.in_flight() == 0);
  CHECK_FALSE(it.dispatcher.extend(lease, 100 * wait, it.now));
}

TEST_CASE("a refused event comes again after its pause; one that never arrived at once") {
  Given it;
  it.log({"a"});
  it.sync();
  it.take();
  CHECK(it.dispatcher.refuse(it.leases[0].id, 700, it.now));
  CHECK_FALSE(it.dispatcher.refuse(it.leases[0].id, 700, it.now));
  it.sync();
  it.pass(699);
  CHECK(it.take() == Taken{});
  it.pass(1);
  CHECK(it.take() == Taken{0});
  CHECK(it.leases[0].id.delivery == 2);
  it.dispatcher.take_back(it.leases[0].id);
  CHECK(it.take() == Taken{0});
  CHECK(it.leases[0].id.delivery == 2);
}

TEST_CASE("members have as many events as they may") {
  Given it;
  it.log({"a", "b", "c", "d"});
  it.sync();
  CHECK(it.dispatcher.wants(10, it.now) == 0);
  CHECK(it.take() == Taken{0, 2, 4});
  const auto leases = it.leases;
  CHECK(it.take() == Taken{});
  CHECK(it.dispatcher.acknowledge(leases[1].id));
  CHECK(it.take() == Taken{6});
}

TEST_CASE("an event that is handed out in vain too often is a dead letter") {
  for (const bool waits : {false, true}) {
    CAPTURE(waits);
    auto made = definition(/*deliveries_max=*/2);
    made.waits_behind_letters = waits;
    Given it{made};
    it.log({"a", "a"});
    it.sync();
    for (int delivery = 0; delivery < 2; ++delivery) {
      CHECK(it.take() == Taken{0});
      it.pass(wait);
      CHECK(it.dispatcher.letters().empty());
      it.sync();
    }
    CHECK(it.take() == Taken{});
    CHECK_FALSE(it.dispatcher.acknowledge(it.leases.empty() ? LeaseId{} : it.leases[0].id));
    REQUIRE(it.dispatcher.letters().size() == 1);
    CHECK(it.dispatcher.letters().empty());
    it.dispatcher.buried(0, 0, /*is_written=*/false);
    const auto letters = it.dispatcher.letters();
    REQUIRE(letters.size() == 1);
    CHECK(letters[0].deliveries == 2);
    it.dispatcher.buried(0, 0, /*is_written=*/true);
    if (waits) {
      it.dispatcher.look_at_letters([](std::uint64_t, Place) { return true; });
      CHECK(it.dispatcher.questions().empty());
      it.dispatcher.look_at_letters([](std::uint64_t, Place) { return false; });
    }
    REQUIRE(it.dispatcher.questions().size() == 1);
    it.dispatcher.answer("a", event(2, "a"));
    it.sync();
    CHECK(it.take() == Taken{2});
    CHECK(it.leases[0].id.delivery == 1);
  }
}

// They had the list for themselves, so the others got nothing any more, not even when their member
// was well again.
TEST_CASE("an event for whose letter there is no room is handed out on, after a while") {
  Given it{definition(/*deliveries_max=*/1)};
  it.log({"a"});
  it.sync();
  const auto fail = [&](std::uint64_t delivery) {
    CHECK(it.take() == Taken{0});
    CHECK(it.leases[0].id.delivery == delivery);
    CHECK(it.dispatcher.refuse(it.leases[0].id, 0, it.now));
    it.sync();
    REQUIRE(it.dispatcher.letters().size() == 1);
  };
  fail(1);
  it.dispatcher.spare(0, 0, it.now);
  it.sync();
  it.pass(Dispatcher::spare_rest_ms - 1);
  CHECK(it.take() == Taken{});
  it.pass(1);
  fail(2);
  it.dispatcher.buried(0, 0, /*is_written=*/true);
  it.sync();
  CHECK(it.row.unsettled.empty());
}

// A server that had failed for some hours got nothing for as many more: its events rested, and
// there was no place for others.
TEST_CASE("given a list full of events that rest, then one tries whether all may go again") {
  Given it;
  const std::size_t full = definition().in_flight_max + Dispatcher::waiting_max;
  std::vector<std::string> streams;
  for (std::size_t i = 0; i < full; ++i) streams.push_back(std::to_string(i));
  it.log(streams);
  it.sync();
  constexpr DurationMs rest = 100 * Dispatcher::probe_ms;
  for (std::size_t i = 0; i < full; ++i) {
    REQUIRE(it.take(1).size() == 1);
    REQUIRE(it.dispatcher.refuse(it.leases[0].id, rest, it.now));
  }
  it.sync();
  const auto probe = [&] {
    it.pass(Dispatcher::probe_ms - 1);
    CHECK(it.take() == Taken{});
    it.pass(1);
    REQUIRE(it.take().size() == 1);
    return it.leases[0].id;
  };
  CHECK(it.dispatcher.refuse(probe(), rest, it.now));
  it.sync();
  CHECK(it.dispatcher.acknowledge(probe()));
  for (std::size_t others = 0; others < definition().in_flight_max; ++others)
    CHECK(it.take().size() == 1);
}

// After an hour in which it had failed it was sent nothing of that hour for most of another one,
// though it took whatever else happened.
TEST_CASE("a webhook that is well again gets what rests, whatever else it is sent meanwhile") {
  auto hook = definition();
  hook.url = "https://example.com/hook";
  Given it{hook};
  constexpr std::size_t failed = 100;
  constexpr DurationMs rest = 100 * Dispatcher::probe_ms;
  for (std::size_t i = 0; i < failed; ++i) it.log({std::to_string(i)});
  it.sync();
  for (std::size_t i = 0; i < failed; ++i) {
    REQUIRE(it.take(1).size() == 1);
    REQUIRE(it.dispatcher.refuse(it.leases[0].id, rest, it.now));
  }
  it.sync();
  it.pass(Dispatcher::probe_ms - 1);
  it.log({"new"});
  it.sync();
  CHECK(it.take(1) == Taken{2 * failed});
  CHECK(it.dispatcher.acknowledge(it.leases[0].id));
  CHECK(it.take(1) == Taken{});
  it.pass(1);
  REQUIRE(it.take(1).size() == 1);
  const auto in_vain = it.leases[0].id;
  CHECK(it.dispatcher.refuse(in_vain, rest, it.now));
  CHECK(it.take(1) == Taken{});
  it.pass(Dispatcher::probe_ms);
  REQUIRE(it.take(1).size() == 1);
  CHECK(it.dispatcher.acknowledge(it.leases[0].id));
  for (std::size_t others = 1; others < failed; ++others) {
    REQUIRE(it.take(1).size() == 1);
    CHECK(it.leases[0].id.delivery == 2);  // also of the one that went before its time
    CHECK(it.dispatcher.acknowledge(it.leases[0].id));
  }
}

TEST_CASE("given one event that a webhook does not take, then it is a dead letter in time") {
  auto hook = definition(/*deliveries_max=*/2);
  hook.url = "https://example.com/hook";
  Given it{hook};
  it.log({"a"});
  it.sync();
  const auto fail = [&](std::uint64_t delivery) {
    REQUIRE(it.take() == Taken{0});
    CHECK(it.leases[0].id.delivery == delivery);
    CHECK(it.dispatcher.refuse(it.leases[0].id, Dispatcher::probe_each_ms + 1, it.now));
    it.sync();
  };
  fail(1);
  it.pass(Dispatcher::probe_each_ms - 1);
  CHECK(it.take() == Taken{});
  it.pass(1);
  fail(2);  // before its time
  CHECK(it.dispatcher.letters().empty());
  it.pass(1);
  fail(2);
  CHECK(it.dispatcher.letters().size() == 1);
}

TEST_CASE("a dead letter is handed out again when somebody says so, beside all others") {
  Given it;
  it.log({"a"});
  it.sync();
  it.dispatcher.send_again(event(100, "a"), 10);
  it.dispatcher.send_again(event(100, "a"), 10);
  it.sync();
  CHECK(it.take() == Taken{100});
  const auto letter = it.leases[0].id;
  CHECK(letter.delivery == 11);  // so its member knows that it may have dealt with it
  CHECK(it.take() == Taken{0});
  it.pass(wait);  // in vain: it stays a letter
  CHECK_FALSE(it.dispatcher.acknowledge(letter));
  CHECK(it.dispatcher.take_settled_letters().empty());
  it.dispatcher.send_again(event(100, "a"), 10);
  it.sync();
  CHECK(it.take() == Taken{100});
  CHECK(it.dispatcher.acknowledge(it.leases[0].id));
  CHECK(it.dispatcher.take_settled_letters().size() == 1);
  it.sync();
  CHECK(it.row.unsettled.size() == 1);  // of the log's own
  CHECK(it.row.resent.empty());
}

TEST_CASE(
    "given a dead letter that is to be handed out again, then whoever begins anew does that") {
  Given it;
  it.sync();
  const auto revision = it.dispatcher.send_again(event(100, "a"), 10);
  CHECK(it.dispatcher.durable() < revision);
  it.sync();
  CHECK(it.dispatcher.durable() >= revision);
  REQUIRE(it.row.resent.size() == 1);
  Dispatcher next{definition(), it.row, {}, 0};
  next.send_again(event(100, "a"), 10);
  REQUIRE(next.write(0));
  next.written();
  CHECK(next.take(1, 0).empty());  // a member of before may have it still
  next.pass_time(wait);
  CHECK(next.take(1, wait).size() == 1);
}

TEST_CASE("a dead letter that was settled is not sent again, though it was asked for") {
  Given it;
  it.sync();
  const auto settle_all = [&] {
    it.dispatcher.look_at_letters([](std::uint64_t, Place) { return false; });
  };
  it.dispatcher.send_again(event(100, "a"), 10);
  settle_all();
  CHECK(it.take() == Taken{});
  it.dispatcher.send_again(event(100, "a"), 10);
  it.sync();
  CHECK(it.take() == Taken{100});
  settle_all();
  CHECK(it.dispatcher.acknowledge(it.leases[0].id));  // its member had it by then
}

TEST_CASE("what waits behind a dead letter goes on when nothing is to wait any more") {
  auto wanted = definition();
  wanted.deliveries_max = 1;
  wanted.waits_behind_letters = true;
  Given it{wanted};
  it.log({"a", "a"});
  it.sync();
  CHECK(it.take() == Taken{0});
  CHECK(it.dispatcher.refuse(it.leases[0].id, 0, it.now));
  it.sync();
  CHECK(it.dispatcher.letters().size() == 1);
  it.dispatcher.buried(0, 0, /*is_written=*/true);
  wanted.waits_behind_letters = false;
  it.dispatcher.redefine(wanted);
  it.dispatcher.look_at_letters([](std::uint64_t, Place) { return true; });
  CHECK(it.dispatcher.questions().size() == 1);
}

TEST_CASE("who begins anew waits until what may still be with members has ended") {
  Given before;
  before.log({"a", "b"});
  before.sync();
  CHECK(before.take(1) == Taken{0});
  const auto lease = before.leases[0].id;
  Dispatcher after{definition(), before.row, {event(0, "a"), event(2, "b")}, before.now};
  const auto sync = [&] {
    CHECK(after.write(before.now));
    after.written();
  };
  sync();
  CHECK(after.take(10, wait - 1).empty());
  CHECK(after.acknowledge(lease));  // its member has it still
  CHECK(after.pass(event(4, "c")));
  sync();
  CHECK(after.take(10, 0).size() == 1);  // what nobody can have
  after.pass_time(wait);
  CHECK(after.take(10, wait).size() == 1);
}

// A member repeated its acknowledgement through the outage. Nobody ever got the new event.
TEST_CASE("given the row of a backup, then a lease that came later settles nothing in its place") {
  Given before;
  before.sync();
  const Position backup = before.row;
  before.log({"lost"});
  before.sync();
  CHECK(before.take() == Taken{0});
  Dispatcher restored{definition(), backup, {}, 0};
  CHECK(restored.pass(event(0, "instead")));
  CHECK(restored.write(0));
  restored.written();
  CHECK_FALSE(restored.acknowledge(before.leases[0].id));
  CHECK(restored.take(10, 0).size() == 1);
}

TEST_CASE("a replay hands nothing out while members may have what was before") {
  Subscription::State subscription;
  subscription.definition = definition();
  subscription.generation = 2;
  subscription.is_replay = true;
  auto last = beginning();
  last.unsettled = {{0, 0, 1, Stage::open}};
  const auto position = position_of(subscription, last, 1);
  CHECK(position.is_hushed);
  CHECK(position.unsettled.empty());
  CHECK_FALSE(position_of(subscription, beginning(), 1).is_hushed);  // nobody had anything
  auto with_letter = beginning();
  with_letter.resent = last.unsettled;
  CHECK(position_of(subscription, with_letter, 1).is_hushed);
  Dispatcher after{definition(), position, {}, 0};
  CHECK(after.pass(event(0, "a")));
  CHECK(after.write(0));
  after.written();
  CHECK(after.take(10, wait - 1).empty());
  after.pass_time(wait);
  CHECK(after.take(10, wait).size() == 1);
}

TEST_CASE("a row of which only the marks have moved is written once a second") {
  Given it;
  it.sync();
  it.dispatcher.pass_to(0, 100);
  CHECK_FALSE(it.dispatcher.write(Dispatcher::move_write_ms - 1));
  CHECK(it.dispatcher.write(Dispatcher::move_write_ms)->marks == Places{100});
}

TEST_CASE("a position is read as it was written, and nothing else is one") {
  Position position = beginning();
  position.unsettled = {{3, 70'000, 2, Stage::dying}, {1, 4, 1, Stage::settled, 5'000}};
  position.is_hushed = true;
  position.oldest_at = 77;
  position.written_at = 99;
  position.resent = {{2, 8, 11, Stage::dead}};
  const auto bytes = encode(position);
  CHECK(decode_position(bytes) == position);
  CHECK_FALSE(decode_position(bytes.substr(0, bytes.size() - 1)));
  CHECK_FALSE(decode_position(bytes + '\0'));
  CHECK_FALSE(decode_position(""));
}

TEST_CASE("a stored position of the first schema is read, without rests") {
  ByteWriter row;
  row.u8(1).varint(4).varint(5).boolean(true).i64(wait);
  row.varint(2).varint(8).varint(9);                       // the marks
  row.varint(1).varint(3).varint(70'000).varint(2).u8(1);  // one unsettled event
  row.i64(77);
  const Position position{4, 5, true, wait, {8, 9}, {{3, 70'000, 2, Stage::open}}, 77};
  CHECK(decode_position(row.take()) == position);
}

TEST_CASE("whoever begins anew lets an event rest for what is left") {
  constexpr DurationMs pause = 3'600'000;
  Given it;
  it.log({"a", "b"});
  it.sync();
  REQUIRE(it.take(1) == std::vector<Place>{0});
  REQUIRE(it.dispatcher.refuse(it.leases[0].id, pause, it.now));
  it.sync();
  Position row = it.row;
  row.written_at = 1'000;
  const auto rests = [&row](TimeMs now) {
    Position read = row;
    pass_rests(read, now);
    return read.unsettled.at(0).rests_ms;
  };
  CHECK(rests(1'000 + pause / 2) == pause / 2);
  CHECK(rests(1'000 + 2 * pause) == 0);
  CHECK(rests(0) == pause);  // the clock was set back

  pass_rests(row, 1'000 + pause / 2);
  Dispatcher next{definition(), row, {event(0, "a"), event(2, "b")}, 0};
  REQUIRE(next.write(0));
  next.written();
  next.pass_time(wait);
  CHECK(next.take(2, wait).at(0).event.place == 2);
  CHECK(next.take(2, pause / 2 - 1).empty());
  const auto late = next.take(2, pause / 2);
  REQUIRE(late.size() == 1);
  CHECK(late[0].event.place == 0);
  CHECK(late[0].id.delivery == 2);
}

TEST_CASE("a lease has one spelling") {
  const LeaseId id{1, 2, 3, 4, 5, 6};
  CHECK(text_of(id) == "1.2.3.4.5.6");
  CHECK(parse_lease("1.2.3.4.5.6") == id);
  for (const std::string wrong : {"", "1.2.3.4.5", "1.2.3.4.5.6.7", "1.2.3.4.5.x", "1.2.3.4.5.-6",
                                  "99999999999999999999.2.3.4.5.6"})
    CHECK_FALSE(parse_lease(wrong));
}

}  // namespace dispatcher_test
