// Nodes apply the same records in different orders. Where somebody has read to, by shard, holds on
// all of them.
#include "actors/runtime/projections/feed_places.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "tests/support/counting_store.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/memory_store.hpp"

namespace feed_places_test {

using namespace usher;

namespace {

constexpr ShardNumber shards = 4;
using Place = std::pair<ShardNumber, Offset>;

// Each shard's records are the same on all nodes; in which order the shards' are applied is not.
struct OneNode {
  OneNode() {
    JournalOptions options;
    options.shard_count = shards;
    options.clock_us = [this] { return ++now; };
    journal = *Journal::open(store, options);
    for (ShardNumber shard = 0; shard < shards; ++shard)
      epochs[shard] = *journal->begin_epoch(shard);
    places = std::make_unique<FeedPlaces>(*journal);
  }
  // The next records of these shards, by one batch.
  void apply(const std::vector<ShardNumber>& batch) {
    std::vector<Append> appends;
    std::array<int, shards> more{};
    for (const ShardNumber shard : batch) {
      const auto offset = journal->shard_end(shard) + static_cast<Offset>(more[shard]++);
      appends.push_back(
          {shard,
           epochs[shard],
           {{"s" + std::to_string(shard) + "-" + std::to_string(offset), 0, {{1, 1, "x"}}}},
           {},
           {}});
    }
    const FeedSeq before = journal->feed_end();
    for (const auto& written : journal->write(appends)) REQUIRE(written.has_value());
    places->see(*journal->read_feed(before, batch.size()));
  }

  CommitStamp now = 0;
  MemoryStore memory{std::make_shared<MemoryDisk>()};
  testing::CountingStore store{memory};
  std::unique_ptr<Journal> journal;
  std::array<Epoch, shards> epochs{};
  std::unique_ptr<FeedPlaces> places;
};

// `per_shard` records of each shard, on each node in an order of its own. One that has been away
// gets them shard by shard.
void fill(OneNode& node, test::Dice& dice, Offset per_shard, bool was_away) {
  std::vector<ShardNumber> left;
  for (ShardNumber shard = 0; shard < shards; ++shard) left.insert(left.end(), per_shard, shard);
  if (!was_away)
    for (std::size_t i = left.size(); i > 1; --i) std::swap(left[i - 1], left[dice.below(i)]);
  while (!left.empty()) {
    const std::size_t size = std::min<std::size_t>(left.size(), 1 + dice.below(5));
    node.apply({left.end() - static_cast<std::ptrdiff_t>(size), left.end()});
    left.resize(left.size() - size);
  }
}

}  // namespace

TEST_CASE("who asks another node each time reads every record once, in the order of its shard") {
  for (test::Seed seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    test::Dice dice{seed};
    std::array<OneNode, 3> nodes;
    const Offset per_shard = 1 + dice.below(60);
    for (OneNode& node : nodes) fill(node, dice, per_shard, dice.one_in(3));
    ShardPlaces seen(shards);
    std::size_t read = 0;
    for (int asked = 0; asked < 10'000; ++asked) {
      OneNode& node = nodes[dice.below(nodes.size())];
      REQUIRE(node.places->has(seen));
      const auto next = node.places->unread(seen, 1 + dice.below(7));
      REQUIRE(next);
      if (next->empty()) break;
      for (const auto& [seq, shard] : *next) {
        const auto record = node.journal->read_feed(seq - 1, 1);
        REQUIRE(record->size() == 1);
        CHECK(Place{record->front().record.shard, record->front().record.offset} ==
              Place{shard, seen[shard]++});
        ++read;
      }
    }
    CHECK(read == shards * per_shard);
  }
}

TEST_CASE("who goes on behind the last place that he has all of misses nothing") {
  for (test::Seed seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    test::Dice dice{seed};
    std::array<OneNode, 2> nodes;
    const Offset per_shard = 1 + dice.below(60);
    for (OneNode& node : nodes) fill(node, dice, per_shard, dice.one_in(3));
    const FeedSeq end = nodes[0].journal->feed_end();
    const FeedSeq read_to = dice.below(end + 1);
    const auto seen = nodes[0].places->at({&read_to, 1});
    REQUIRE(seen);
    const auto last = nodes[1].places->last_within(seen->front());
    REQUIRE(last);
    std::vector<Place> all;
    const auto read = [&all](const OneNode& node, FeedSeq from, FeedSeq until) {
      const auto records = node.journal->read_feed(from, until - from);
      for (const auto& [seq, record] : *records) all.emplace_back(record.shard, record.offset);
    };
    read(nodes[0], 0, read_to);
    read(nodes[1], *last, end);
    std::sort(all.begin(), all.end());
    all.erase(std::unique(all.begin(), all.end()), all.end());
    CHECK(all.size() == end);
    // And no earlier place would do with less: what comes next there is new.
    if (*last < end) {
      const auto next = nodes[1].journal->read_feed(*last, 1)->front().record;
      CHECK(next.offset >= seen->front()[next.shard]);
    }
    // Of what he has seen the last comes there.
    const auto stretch = nodes[1].journal->read_feed(0, end).value();
    const auto latest = std::find_if(stretch.rbegin(), stretch.rend(), [&](const FeedRecord& fed) {
      return fed.record.offset < seen->front()[fed.record.shard];
    });
    CHECK(nodes[1].places->first_behind(seen->front(), *last) ==
          (latest == stretch.rend() ? 0 : latest->seq));
    // On the node itself it is the place where he was.
    CHECK(nodes[0].places->last_within(seen->front()) == read_to);
  }
}

TEST_CASE("places are known after a start, from any to any, and those of the next records ahead") {
  test::Dice dice{7};
  OneNode node;
  fill(node, dice, 900, /*was_away=*/false);
  FeedPlaces anew{*node.journal};
  std::map<FeedSeq, ShardPlaces> counted{{0, ShardPlaces(shards)}};
  const FeedSeq end = node.journal->feed_end();
  const auto records = *node.journal->read_feed(0, end);
  for (const auto& [seq, record] : records) {
    auto places = counted.at(seq - 1);
    ++places[record.shard];
    counted.emplace(seq, std::move(places));
  }
  for (int i = 0; i < 200; ++i) {
    const FeedSeq one = dice.below(end + 1);
    const std::array<FeedSeq, 3> some{one, one, std::min(end, one + dice.below(50))};
    const auto found = anew.at(some);
    REQUIRE(found);
    for (std::size_t each = 0; each < some.size(); ++each)
      CHECK((*found)[each] == counted.at(some[each]));
    CHECK(places_behind(*node.journal, one) == counted.at(one));
  }
  OneNode empty;
  const std::array<FeedSeq, 3> next{0, 5, end};
  const auto ahead = empty.places->at_next(records, next);
  for (std::size_t each = 0; each < next.size(); ++each)
    CHECK(ahead[each] == counted.at(next[each]));
  CHECK_FALSE(empty.places->has(counted.at(1)));
  CHECK_FALSE(anew.has(ShardPlaces(shards + 1)));
}

// Anybody may make up a cursor. One that lay far back had most of the feed read, again and again.
TEST_CASE("a place is found without reading the feed up to it, however far back it lies") {
  test::Dice dice{11};
  OneNode node;
  constexpr Offset per_shard = 15'000;
  fill(node, dice, per_shard, /*was_away=*/false);
  FeedPlaces anew{*node.journal};
  const std::size_t entries = shards * per_shard / 3;  // of the feed
  const FeedSeq middle = shards * per_shard / 2;
  node.store.visits = 0;
  auto seen = anew.at({&middle, 1}).value().front();
  CHECK(node.store.visits < entries / 100);
  CHECK(seen == places_behind(*node.journal, middle));

  std::fill(seen.begin() + 1, seen.end(), per_shard);  // all but half of one shard
  node.store.visits = 0;
  const auto next = anew.unread(seen, 1).value();
  CHECK(node.store.visits < entries / 10);
  const Record first = node.journal->read_feed(next.at(0).seq - 1, 1)->front().record;
  CHECK(Place{first.shard, first.offset} == Place{0, seen[0]});
}

}  // namespace feed_places_test
