// A copy of a shard brings its records, and at last the rows that no record gives again: how far
// subscriptions got had to be written again for all, and what was acknowledged meanwhile came
// again.
#include "actors/runtime/replication/copies.hpp"

#include <doctest/doctest.h>

#include "actors/runtime/replication/copy_flow.hpp"
#include "persistence/journal/kept_copies.hpp"
#include "persistence/journal/kept_rows.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"
#include "tests/support/memory_store.hpp"

namespace copies_test {

using namespace usher;

namespace {

using Texts = std::vector<std::string>;

constexpr ShardNumber shard = 3;
constexpr NodeNumber leader = 2;

std::string row(std::uint8_t view, ShardNumber of = shard) { return keys::row(view, "a", of); }

// What it says next, as far as it asks for something.
std::vector<CopyAsk> asked(Copies& copies) {
  std::vector<CopyAsk> asks;
  for (const auto& letter : copies.take_letters()) {
    CHECK(letter.to == leader);
    const auto frame = parse_frame(letter.frame);
    REQUIRE(frame);
    asks.push_back(std::get<CopyAsk>(*frame));
  }
  return asks;
}

keys::ShardTail end_at(Offset next) {
  keys::ShardTail end;
  end.next = next;
  return end;
}

// Has the first ones of five records, and is offered the rest.
Copies offered(Offset first) {
  Copies copies{{}};
  copies.hear(leader, {shard, end_at(5), "message"}, end_at(first));
  return copies;
}

}  // namespace

TEST_CASE("behind the records a copy asks for the rows that are kept") {
  auto copies = offered(3);
  auto asks = asked(copies);
  REQUIRE(asks.size() == 1);
  CHECK(asks[0].from == 3);
  CHECK(asks[0].until == 5);
  copies.hear(leader, {shard, 3, {"fourth", "fifth"}});
  CHECK(copies.take_came().empty());
  asks = asked(copies);
  REQUIRE(asks.size() == 1);
  CHECK(asks[0].from == 5);
  CHECK(asks[0].until == 5);
  copies.hear(leader, {shard, 5, {"key", "value"}});
  const auto came = copies.take_came();
  REQUIRE(came.size() == 1);
  CHECK(*came[0].records == Texts{"fourth", "fifth"});
  CHECK(*came[0].kept == Texts{"key", "value"});
}

TEST_CASE("a copy is whole without rows, as a node of an earlier version has none to give") {
  auto copies = offered(5);
  CHECK(asked(copies).size() == 1);
  copies.hear(leader, {shard, 5, {}});
  const auto came = copies.take_came();
  REQUIRE(came.size() == 1);
  CHECK(came[0].kept->empty());
}

// What follows from the records of a large shard took longer than its leader waits for a word. So
// the copy was offered again, and begun anew, without end.
TEST_CASE("whoever has offered a copy hears of it for as long as the rest is derived") {
  constexpr NodeNumber here = 1;
  auto copies = offered(5);
  CHECK(asked(copies).size() == 1);
  copies.hear(leader, {shard, 5, {}});
  REQUIRE(copies.take_came().size() == 1);
  Copies there{{}};
  there.offered(shard, here, end_at(5));
  for (std::uint64_t ticks = 0; ticks < 5 * CopyOptions{}.patience; ++ticks) {
    copies.tick();
    there.tick();
    for (const CopyAsk& ask : asked(copies)) there.heard_of(ask, here);
  }
  CHECK(there.take_failed().empty());
  CHECK(copies.take_came().empty());
}

// A node that got many copies had no time for a word to each leader, and half of them began anew.
TEST_CASE("a copy that is offered again goes on, and another leader's begins anew") {
  constexpr NodeNumber next_leader = leader + 1;
  auto copies = offered(3);
  copies.hear(leader, {shard, 3, {"fourth"}});
  CHECK(asked(copies).size() == 2);
  keys::ShardTail end, here;
  end.next = 7;
  here.next = 3;
  copies.hear(leader, {shard, end, "later"}, here);
  CHECK(asked(copies).empty());
  copies.hear(leader, {shard, 4, {"fifth"}});
  CHECK(asked(copies).at(0).from == 5);
  copies.hear(next_leader, {shard, end, "later"}, here);
  CHECK(copies.take_letters().size() == 1);
  copies.hear(leader, {shard, 5, {}});
  CHECK(copies.take_came().empty());
}

// With the disk of the third node lost, the leader could commit its last entries only with the one
// who waited for them, for ever (usher-sim --nodes 3 --from 907757).
TEST_CASE("a leader that has lost entries in a crash offers less, and that counts") {
  constexpr NodeNumber here = 1;
  auto copies = offered(3);
  CHECK(asked(copies).at(0).until == 5);
  copies.hear(leader, {shard, end_at(4), "message"}, end_at(3));
  const auto asks = asked(copies);
  REQUIRE(asks.size() == 1);
  CHECK(asks[0].until == 4);

  // Where that offer was lost, it is made again.
  Copies there{{}};
  there.offered(shard, here, end_at(4));
  for (std::uint64_t tick = 0; tick <= CopyOptions{}.patience; ++tick) {
    there.heard_of({shard, 3, 5}, here);
    there.tick();
  }
  CHECK(there.take_failed().size() == 1);
}

TEST_CASE("a copy that has waited for its turn has as long for an answer as the first") {
  constexpr ShardNumber second = shard + 1;
  CopyOptions options;
  options.coming_max = 1;
  Copies copies{options};
  keys::ShardTail end;
  end.next = 1;
  for (const ShardNumber each : {shard, second}) copies.hear(leader, {each, end, "message"}, {});
  // Nobody answers for the first.
  const auto is_asked_for_second = [&] {
    const auto asks = asked(copies);
    return !asks.empty() && asks.back().shard == second;
  };
  for (std::uint64_t ticks = 0; ticks <= options.patience && !is_asked_for_second(); ++ticks)
    copies.tick();
  copies.tick();
  copies.hear(leader, {second, 0, {"record"}});
  CHECK(is_asked_for_second());
}

bool of_any_shard(ShardNumber) { return true; }

TEST_CASE("a part ends where an entry does, and the rest of that is asked for again") {
  CopyOptions options;
  options.held_bytes_max = 1;
  Copies copies{options};
  keys::ShardTail end;
  end.next = 9;
  copies.hear(leader, {shard, end, "message"}, {});
  CHECK(asked(copies).size() == 1);
  Texts records;
  for (const CommitStamp time : {1, 1, 2, 3, 3})
    records.push_back(encode_record(
        {.shard = shard, .offset = records.size(), .time = time, .stream = "s", .payload = "x"}));
  copies.hear(leader, {shard, 0, {records[0], records[1]}});
  CHECK(copies.take_came().empty());  // that entry may go on
  CHECK(asked(copies).at(0).from == 2);
  copies.hear(leader, {shard, 2, {records.begin() + 2, records.end()}});
  const auto came = copies.take_came().at(0);
  CHECK(came.records->size() == 3);
  copies.derived(shard, came.number, "part");
  copies.wrote_part(shard, copies.take_part(of_any_shard).value().number, true);
  CHECK(asked(copies).at(0).from == 3);
}

// Each MiB kept the processors from clients for a tenth of a second, however slowly it had come.
TEST_CASE("records that come slowly are written in small parts, and others in large ones") {
  const CopyOptions options;
  Copies copies{options};
  copies.hear(leader, {shard, end_at(1'000), "message"}, {});
  Offset next = 0;
  const auto parts_behind = [&](std::uint64_t ticks, std::size_t bytes) {
    for (; ticks > 0; --ticks) copies.tick();
    copies.hear(leader, {shard, next++, {std::string(bytes, 'x')}});
    return copies.take_came();
  };
  CHECK(parts_behind(options.held_for_max, options.part_bytes_min - 1).empty());
  const auto small = parts_behind(0, 1).at(0);
  copies.derived(shard, small.number, "part");
  copies.wrote_part(shard, copies.take_part(of_any_shard).value().number, true);
  CHECK(parts_behind(options.held_for_max - 1, options.held_bytes_max - 1).empty());
  CHECK(parts_behind(0, 1).size() == 1);
}

// It began anew after two seconds of silence, so a shard that takes minutes might never have come.
TEST_CASE(
    "given parts of a copy whose leader fell silent, then the next offer goes on behind them") {
  CopyOptions options;
  options.held_bytes_max = 1;
  Copies copies{options};
  copies.hear(leader, {shard, end_at(9), "message"}, {});
  copies.hear(leader, {shard, 0, {"first", "second"}});
  const auto came = copies.take_came().at(0);
  copies.derived(shard, came.number, "part");
  copies.wrote_part(shard, copies.take_part(of_any_shard).value().number, true);
  for (std::uint64_t ticks = 0; ticks <= options.patience; ++ticks) copies.tick();
  (void)asked(copies);
  const auto begins_at = [&](Offset offered_end, const keys::ShardTail& applied) {
    copies.hear(leader, {shard, end_at(offered_end), "message"}, applied);
    return asked(copies).at(0).from;
  };
  SUBCASE("nothing else has happened") { CHECK(begins_at(12, {}) == 2); }
  SUBCASE("but not one that ends before") { CHECK(begins_at(1, {}) == 0); }
  SUBCASE("nor when an entry was applied") {
    keys::ShardTail applied = end_at(1);
    applied.index = 1;
    CHECK(begins_at(12, applied) == 1);
  }
}

// A shard was in memory several times, however large it was.
TEST_CASE("given a shard with many records, then they are written while others come") {
  CopyOptions options;
  options.held_bytes_max = 100;
  Copies copies{options};
  constexpr Offset records = 1'000;
  const std::string record(30, 'r');
  keys::ShardTail end;
  end.next = records;
  copies.hear(leader, {shard, end, "message"}, {});
  std::size_t parts = 0;
  for (Offset next = 0; next < records; ++next) {
    const auto asks = asked(copies);
    REQUIRE(asks.size() == 1);
    CHECK(asks[0].from == next);
    copies.hear(leader, {shard, next, {record}});
    for (const auto& came : copies.take_came()) {
      CHECK_FALSE(came.kept);
      CHECK(came.records->size() == 4);
      CHECK(came.from.next + 4 == next + 1);
      copies.derived(shard, came.number, "part " + std::to_string(++parts));
      const auto part = copies.take_part(of_any_shard);
      REQUIRE(part);
      CHECK(part->record == "part " + std::to_string(parts));
      CHECK_FALSE(copies.take_part(of_any_shard));
      CHECK(copies.take_letters().empty());
      copies.wrote_part(part->shard, part->number, true);
    }
  }
  CHECK(parts == records / 4 - 1);
  copies.hear(leader, {shard, records, {}});
  const auto came = copies.take_came();
  REQUIRE(came.size() == 1);
  CHECK(came[0].kept);
  CHECK(came[0].from.next == records - 4);
  CHECK(came[0].records->size() == 4);
}

TEST_CASE("a copy whose part is of no use is given up, and offered again") {
  CopyOptions options;
  options.held_bytes_max = 1;
  Copies copies{options};
  keys::ShardTail end;
  end.next = 3;
  copies.hear(leader, {shard, end, "message"}, {});
  CHECK(asked(copies).size() == 1);
  copies.hear(leader, {shard, 0, {"first"}});
  copies.derived(shard, copies.take_came().at(0).number, "part");
  // While it is written none can begin, as it would begin before it.
  copies.hear(leader + 1, {shard, end, "message"}, {});
  CHECK(copies.take_letters().empty());
  const auto part = copies.take_part(of_any_shard);
  REQUIRE(part);
  copies.wrote_part(part->shard, part->number, false);
  const auto letters = copies.take_letters();
  REQUIRE(letters.size() == 1);
  CHECK(std::holds_alternative<CopyFailed>(*parse_frame(letters[0].frame)));
  copies.hear(leader, {shard, end, "message"}, {});
  CHECK(asked(copies).at(0).from == 0);
}

TEST_CASE("kept rows of a shard are put where they were") {
  MemoryStore store{std::make_shared<MemoryDisk>()};
  WriteBatch all;
  all.put(Family::views, row(kept_views_from), "how far it got");
  all.put(Family::views, row(kept_views_from, 4), "of another shard");
  all.put(Family::views, row(kept_views_from - 1), "follows from records");
  REQUIRE(store.write(all));
  const auto rows = read_kept_rows(store, shard);
  REQUIRE(rows);
  CHECK(*rows == Texts{row(kept_views_from), "how far it got"});

  WriteBatch changes;
  CHECK(put_kept_rows(shard, *rows, changes));
  REQUIRE(changes.puts.size() == 1);
  CHECK(changes.puts[0].family == Family::views);
  CHECK(changes.puts[0].key == row(kept_views_from));
  CHECK(changes.puts[0].value == "how far it got");

  for (const Texts& wrong : {Texts{row(kept_views_from)}, Texts{row(kept_views_from - 1), "x"},
                             Texts{"", "x"}, Texts{row(kept_views_from, 4), "x"}})
    CHECK_FALSE(put_kept_rows(shard, wrong, changes));
}

TEST_CASE("a piece in transit is not sent again until it counts as lost") {
  CopyFlow flow;
  flow.sent({shard, 0, 9}, CopyFlow::piece_bytes_max, 0);
  CHECK_FALSE(flow.admit({shard, 0, 9}, CopyFlow::transit_ticks_max - 1));
  SUBCASE("the next piece is served at once") { CHECK(flow.admit({shard, 4, 9}, 1)); }
  SUBCASE("a lost one is served again") {
    CHECK(flow.admit({shard, 0, 9}, CopyFlow::transit_ticks_max));
  }
}

TEST_CASE("pieces shrink on a congested link and grow on a free one") {
  CopyFlow flow;
  for (const bool is_congested : {true, false}) {
    for (Offset from = 0; from < 50; ++from) {
      flow.sent({shard, from, 99}, flow.piece_bytes(), 0);
      CHECK(flow.admit({shard, is_congested ? from : from + 1, 99}, 10) != is_congested);
    }
    CHECK(flow.piece_bytes() ==
          (is_congested ? CopyFlow::piece_bytes_min : CopyFlow::piece_bytes_max));
  }
}

}  // namespace copies_test
