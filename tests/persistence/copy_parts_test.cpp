// A copy that is too large to be held in memory comes in parts. Nobody sees them before the rest is
// there; and if that never comes, they do no harm.
#include <string>
#include <vector>

#include "persistence/journal/after_restore.hpp"
#include "persistence/journal/copied_parts.hpp"
#include "persistence/journal/verify.hpp"
#include "persistence/key_layout.hpp"
#include "tests/persistence/stores.hpp"

namespace usher::copy_parts_test {
namespace {

#define FOR_EVERY_STORE(name) TEST_CASE_TEMPLATE(name, Place, MemoryPlace, DiskPlace)

constexpr ShardNumber shard = 1;

// Whoever has promised anything was not alone.
constexpr LoggedPromise with_others{.shard = 0, .term = 1, .vote = 2, .commit = 0};

template <class Place>
void keep(JournalOn<Place>& journal, const std::vector<std::string>& entries) {
  std::string record = encode_proposal({entries.begin(), entries.end()}, {with_others});
  const auto number = journal->sync(record);
  REQUIRE(number.has_value());
  journal->keep(*number, std::move(record));
}

template <class Place>
void apply(JournalOn<Place>& journal, LogIndex index, std::vector<FeedRecord>* feed = nullptr) {
  const LogPlace place{shard, index, 0};
  REQUIRE(journal->apply({&place, 1}, feed).size() > 0);
}

// Has six entries of one record each, all applied: two of each stream.
struct Leader {
  Leader() {
    for (const char* stream : {"a", "b", "c"}) append(stream, 0);
    for (const char* stream : {"a", "b", "c"}) append(stream, 1);
    end = journal->applied_tail(shard);
  }
  void append(const std::string& stream, StreamVersion expected) {
    const Append one = to_stream(shard, stream, expected, records({stream.c_str()}));
    const auto turn = journal->prepare({&one, 1});
    entries.push_back(journal->encode(turn).front());
    keep(journal, {entries.back()});
    apply(journal, entries.size());
  }
  [[nodiscard]] std::vector<std::string> read(Offset from, Offset until) {
    return *journal->read_bytes(shard, from, until, 1 << 20);
  }

  JournalOn<MemoryPlace> journal;
  std::vector<std::string> entries;
  keys::ShardTail end;
};

// The records up to `until`, behind `from`, which it moves on.
template <class Place>
void bring_part(JournalOn<Place>& journal, Leader& leader, keys::ShardTail& from, Offset until,
                const WriteBatch& derived = {}) {
  const auto missing = leader.read(from.next, until);
  auto record = part_of_copy(*journal, shard, from, missing, derived);
  REQUIRE(record.has_value());
  const auto number = journal->sync(*record);
  REQUIRE(number.has_value());
  journal->keep(*number, *std::move(record));
  from = end_of_part(from, missing);
}

template <class Place>
void bring_rest(JournalOn<Place>& journal, Leader& leader, const keys::ShardTail& from) {
  const auto missing = leader.read(from.next, leader.end.next);
  const auto entry = rest_of_copy(*journal, shard, leader.end, from, missing, {});
  REQUIRE(entry.has_value());
  keep(journal, {*entry});
}

template <class Place>
void check_is_whole(JournalOn<Place>& journal, Leader& leader) {
  CHECK(journal->applied_tail(shard) == leader.end);
  CHECK(*journal->read_bytes(shard, 0, 100, 1 << 20) == leader.read(0, 100));
  const auto report = verify(journal.place.store());
  CHECK_MESSAGE(report.is_clean(), text_of(report.findings.front()));
}

}  // namespace

FOR_EVERY_STORE("a copy in parts is there when its last records are, after a start, too") {
  for (const bool restarts : {false, true}) {
    CAPTURE(restarts);
    Leader leader;
    JournalOn<Place> journal;
    const auto restart = [&] {
      if (restarts) journal.restart();
    };
    keep(journal, {leader.entries[0]});
    apply(journal, 1);
    keys::ShardTail from = journal->applied_tail(shard);
    for (const Offset until : {3, 5}) {
      bring_part(journal, leader, from, until);
      restart();
      CHECK(journal->shard_end(shard) == 1);
      CHECK(journal->feed_end() == 1);
      CHECK_FALSE(verify(journal.place.store()).is_clean());
    }
    bring_rest(journal, leader, from);
    restart();
    std::vector<FeedRecord> feed;
    if (!restarts) {
      apply(journal, leader.end.index, &feed);
      REQUIRE(feed.size() == 1);
      CHECK(feed[0].seq == 6);
      CHECK(feed[0].record.offset == 5);
    }
    CHECK(journal->read_feed(1, 10)->size() == 5);
    check_is_whole(journal, leader);
    restart();
    check_is_whole(journal, leader);
    // Nobody has seen an append to these streams here.
    Append old = to_stream(shard, "a", 1, records({"old"}));
    old.epoch = leader.end.epoch;
    CHECK(journal->prepare({&old, 1}).outcomes()[0].error() == StorageError::wrong_version);
  }
}

FOR_EVERY_STORE("given a copy that is given up, then the shard's entries come all the same") {
  for (const bool restarts : {false, true}) {
    CAPTURE(restarts);
    Leader leader;
    JournalOn<Place> journal;
    keys::ShardTail from = journal->applied_tail(shard);
    bring_part(journal, leader, from, 4);
    for (LogIndex index = 1; index <= leader.entries.size(); ++index) {
      keep(journal, {leader.entries[index - 1]});
      apply(journal, index);
      if (restarts) journal.restart();
      CHECK(journal->shard_end(shard) == index);
    }
    check_is_whole(journal, leader);
  }
}

// A former leader's own entries count when it is forced, and stand where the parts began.
FOR_EVERY_STORE("given parts under records of another history, then nothing is left of them") {
  Leader leader;
  JournalOn<Place> journal;
  keys::ShardTail from = journal->applied_tail(shard);
  const Append own = to_stream(shard, "own", 0, records({"own"}));
  keep(journal, {journal->encode(journal->prepare({&own, 1})).front()});
  bring_part(journal, leader, from, 4);
  CHECK(*half_copied(journal.place.store()) == std::vector<ShardNumber>{shard});
  apply(journal, 1);
  WriteBatch batch;
  REQUIRE(erase_parts(journal.place.store(), shard, journal->shard_end(shard), batch));
  REQUIRE(journal.place.store().write(batch).has_value());
  journal.restart();
  CHECK(half_copied(journal.place.store())->empty());
  CHECK(journal->read_stream(shard, "a", 0, 10).value().empty());
  CHECK(journal->read_stream(shard, "own", 0, 10).value().size() == 1);
  CHECK(verify(journal.place.store()).is_clean());
}

// Only the flush at its end made them count. Without it they came again, on top of what was put
// right.
TEST_CASE(
    "given a history that has begun anew before, then what waits counts for good all the same") {
  JournalOn<MemoryPlace> journal;
  REQUIRE(begin_after_restore(*journal).has_value());
  Append own = to_stream(shard, "own", 0, records({"own"}));
  own.epoch = epochs_after_restore;
  keep(journal, {journal->encode(journal->prepare({&own, 1})).front()});
  journal.place.disk->flush();
  REQUIRE(begin_after_restore(*journal).has_value());
  journal.place.disk->forget_unflushed();
  journal.restart();
  CHECK(journal->shard_end(shard) == 1);
  CHECK_FALSE(journal->anything_waits());
}

// A start that knew of the second one alone would take what the first has left for damage.
FOR_EVERY_STORE(
    "given two copies that are given up, the second one earlier, then a start goes on") {
  Leader leader;
  JournalOn<Place> journal;
  const keys::ShardTail begin = journal->applied_tail(shard);
  for (const Offset until : {5, 2}) {
    keys::ShardTail from = begin;
    bring_part(journal, leader, from, until);
  }
  for (LogIndex index = 1; index <= 3; ++index) {
    keep(journal, {leader.entries[index - 1]});
    apply(journal, index);
  }
  journal.restart();
  CHECK(journal->shard_end(shard) == 3);
}

FOR_EVERY_STORE("given entries that were applied meanwhile, then a part is of no use, ever") {
  Leader leader;
  JournalOn<Place> journal;
  keys::ShardTail from = journal->applied_tail(shard);
  const keys::ShardTail begin = from;
  bring_part(journal, leader, from, 2);
  for (LogIndex index = 1; index <= 5; ++index) {
    keep(journal, {leader.entries[index - 1]});
    apply(journal, index);
  }
  const std::string row = keys::row(1, "key", shard);
  const auto is_there = [&] { return journal.place.store().get(Family::views, row)->has_value(); };
  WriteBatch derived;
  derived.put(Family::views, row, "that was deleted since");
  bring_part(journal, leader, from, 3, derived);
  CHECK_FALSE(is_there());
  CHECK_FALSE(rest_of_copy(*journal, shard, leader.end, begin, leader.read(0, 6), {}).has_value());
  journal.restart();
  CHECK_FALSE(is_there());
  keep(journal, {leader.entries[5]});
  apply(journal, 6);
  check_is_whole(journal, leader);
}

// It could vote twice in one term.
FOR_EVERY_STORE("given a vote, and then a part of a copy, then a start knows of the vote") {
  Leader leader;
  JournalOn<Place> journal;
  const LoggedPromise vote{.shard = 2, .term = 7, .vote = 3, .commit = 0};
  std::string record = encode_proposal({}, {vote});
  const RedoNumber number = journal->sync(record).value();
  journal->keep(number, std::move(record));
  keys::ShardTail from = journal->applied_tail(shard);
  bring_part(journal, leader, from, 3);
  journal.restart();
  CHECK(journal->promise(2) == vote);
}

// It refused to start: "a record stands behind the end".
FOR_EVERY_STORE("given a part that a flush has cut, and a start passes over, then it goes on") {
  Leader leader;
  JournalOn<Place> journal;
  WriteBatch flushed;
  for (Offset offset = 0; offset < 2; ++offset)
    flushed.put(Family::journal, keys::journal(shard, offset), leader.read(offset, 6).front());
  REQUIRE(journal.place.store().write(flushed).has_value());
  keep(journal, {leader.entries[0]});
  const auto part = part_of_copy(*journal, shard, {}, leader.read(0, 4), {});
  REQUIRE(journal->sync(part.value()).has_value());
  REQUIRE(journal->sync(encode_proposal({}, {{.shard = shard, .commit = 1}})).has_value());
  journal.restart();
  CHECK(journal->shard_end(shard) == 1);
  for (LogIndex index = 2; index <= leader.entries.size(); ++index) {
    keep(journal, {leader.entries[index - 1]});
    apply(journal, index);
  }
  check_is_whole(journal, leader);
}

TEST_CASE("a part that does not go on where the last one ended is none") {
  Leader leader;
  JournalOn<MemoryPlace> journal;
  const keys::ShardTail from = journal->applied_tail(shard);
  CHECK(part_of_copy(*journal, shard, from, leader.read(0, 2), {}).has_value());
  CHECK_FALSE(part_of_copy(*journal, shard, from, leader.read(1, 3), {}).has_value());
  const auto next = end_of_part(from, leader.read(0, 2));
  CHECK(part_of_copy(*journal, shard, next, leader.read(2, 3), {}).has_value());
  CHECK_FALSE(part_of_copy(*journal, shard, next, leader.read(3, 4), {}).has_value());
}

}  // namespace usher::copy_parts_test
