// Entries that are durable before they are committed: what waits in the log, what is applied of it,
// replaced in it, and what a start makes of all that.
#include <algorithm>

#include "persistence/journal/after_restore.hpp"
#include "persistence/journal/copied_parts.hpp"
#include "persistence/journal/verify.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/wal/redo.hpp"
#include "persistence/wal/redo_start.hpp"
#include "tests/persistence/damage.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/eventually.hpp"

namespace usher::proposal_test {
namespace {

#define FOR_EVERY_STORE(name) TEST_CASE_TEMPLATE(name, Place, MemoryPlace, DiskPlace)

using Places = std::vector<LogPlace>;

// Whoever has promised anything was not alone: the feed is in the order of the commits.
constexpr LoggedPromise with_others{.shard = 0, .term = 1, .vote = 2, .commit = 0};

// The three steps of what is durable before it is committed, as a replicator takes them.
void propose(Journal& journal, const Journal::Turn& turn,
             const std::vector<LoggedPromise>& promises = {}) {
  const auto entries = journal.encode(turn);
  std::string record = encode_proposal({entries.begin(), entries.end()}, promises);
  const auto number = journal.sync(record);
  REQUIRE(number.has_value());
  journal.keep(*number, std::move(record));
}

// Each of them an append of one record to a stream of its own.
template <class Place>
void propose(JournalOn<Place>& journal, const std::vector<std::pair<ShardNumber, std::string>>& to,
             const std::vector<LoggedPromise>& promises = {}) {
  std::vector<Append> appends;
  for (const auto& [shard, stream] : to) {
    appends.push_back(to_stream(shard, stream, 0, {NewRecord{1, 1, "of " + stream}}));
    appends.back().epoch = journal->log_end(shard).term;
  }
  const auto turn = journal->prepare(appends);
  for (const auto& outcome : turn.outcomes()) CHECK(outcome.has_value());
  propose(*journal.journal, turn, promises);
}

template <class Place>
void begin(JournalOn<Place>& journal, const LogPlace& entry) {
  propose(*journal.journal, journal->prepare_epochs(Places{entry}));
}

template <class Place>
std::size_t records_of(JournalOn<Place>& journal, ShardNumber shard, const std::string& stream) {
  return journal->read_stream(shard, stream, 0, 10)->size();
}

// Of shard 1, with all that is missing.
template <class Place>
std::optional<std::string> copied_entry(JournalOn<Place>& journal, const keys::ShardTail& end,
                                        const std::vector<std::string>& records) {
  return rest_of_copy(*journal, 1, end, journal->applied_tail(1), records, {});
}

FOR_EVERY_STORE("of a record with entries of several shards each is applied when it is committed") {
  JournalOn<Place> journal;
  propose(journal, {{0, "a"}, {1, "b"}, {2, "c"}}, {with_others});
  propose(journal, {{1, "d"}});
  CHECK(journal->anything_waits());
  CHECK(journal->feed_end() == 0);

  const auto applied = journal->apply(Places{{1, 2, 0}});
  REQUIRE(applied.size() == 2);
  CHECK(applied[0].place == LogPlace{1, 1, 0});
  CHECK(applied[1].first_seq == 2);
  CHECK(records_of(journal, 1, "d") == 1);
  CHECK(records_of(journal, 0, "a") == 0);
  CHECK(journal->applied_end(1).index == 2);
  CHECK(verify(journal.place.store()).is_clean());

  CHECK(journal->apply(Places{{2, 1, 0}, {0, 1, 0}}).size() == 2);
  CHECK_FALSE(journal->anything_waits());
  CHECK(journal->feed_end() == 4);
  journal.restart();
  CHECK(journal->feed_end() == 4);
  CHECK(records_of(journal, 2, "c") == 1);
  CHECK(verify(journal.place.store()).is_clean());
}

FOR_EVERY_STORE("what waits is replaced from an index on, and never seen") {
  JournalOn<Place> journal;
  REQUIRE(journal->begin_epoch(1) == 1);
  for (const char* stream : {"a", "b", "c"}) propose(journal, {{1, stream}});
  begin(journal, {1, 3, 2});
  CHECK(journal->log_end(1) == LogPlace{1, 3, 2});
  CHECK(journal->shard_end(1) == 0);
  // The stream's version is that of what is left.
  propose(journal, {{1, "b"}});
  CHECK(journal->apply(Places{{1, 4, 0}}).size() == 3);
  CHECK(records_of(journal, 1, "a") == 1);
  CHECK(records_of(journal, 1, "b") == 1);
  CHECK(records_of(journal, 1, "c") == 0);
  CHECK_FALSE(journal->anything_waits());
  journal.restart();
  CHECK(records_of(journal, 1, "c") == 0);
  CHECK(journal->log_end(1) == LogPlace{1, 4, 2});
  CHECK(verify(journal.place.store()).is_clean());
}

FOR_EVERY_STORE("a start applies what is between the mark and the stored commit, and no more") {
  JournalOn<Place> journal;
  propose(journal, {{0, "a"}, {1, "b"}});
  propose(journal, {{0, "c"}});
  // Of shard 0 the first entry is known to be committed; the next record says so.
  propose(journal, {{1, "d"}}, {{.shard = 0, .term = 4, .vote = 2, .commit = 1}});
  for (int starts = 0; starts < 2; ++starts) {
    journal.restart();
    CHECK(records_of(journal, 0, "a") == 1);
    CHECK(records_of(journal, 0, "c") == 0);
    CHECK(records_of(journal, 1, "b") == 0);
    CHECK(journal->feed_end() == 1);
    CHECK(journal->promise(0) == LoggedPromise{0, 4, 2, 1});
    CHECK(journal->promise(1) == LoggedPromise{1, 0, 0, 0});
    CHECK(journal->log_end(0) == LogPlace{0, 2, 0});
    CHECK(journal->log_end(1) == LogPlace{1, 2, 0});
    CHECK(verify(journal.place.store()).is_clean());
  }
  // And it knows what the rest comes to.
  const Append again = to_stream(1, "d", 0, records({"x"}));
  CHECK_FALSE(journal->prepare({&again, 1}).outcomes()[0].has_value());
  CHECK(journal->apply(Places{{0, 2, 0}, {1, 2, 0}}).size() == 3);
  CHECK(journal->feed_end() == 4);
  journal.restart();
  CHECK(journal->feed_end() == 4);
  CHECK(journal->promise(0) == LoggedPromise{0, 4, 2, 1});
  CHECK(verify(journal.place.store()).is_clean());
}

// It did not start any more: a flush had come between two parts of what was applied, and the node
// was killed before it had written down that this was committed.
TEST_CASE("a start goes on with what waits, also when the families have a part of it") {
  JournalOn<DiskPlace> journal;
  journal.journal.reset();
  journal.place.options.write_buffer_bytes = 64 << 10;
  journal.restart();
  constexpr std::size_t count = 300;  // more than a part
  const Append many =
      to_stream(0, "a", 0, std::vector<NewRecord>(count, {1, 1, std::string(1'000, 'x')}));
  propose(*journal.journal, journal->prepare({&many, 1}), {with_others});
  journal->apply(Places{{0, 1, 0}});
  CHECK(records_of(journal, 0, "a") == 10);  // and so it is in the families

  JournalOn<DiskPlace> killed;
  killed.journal.reset();
  killed.place.close();
  REQUIRE(testing::eventually([&] {
    if (!copy_at_one_moment(journal.place.dir, killed.place.dir)) return false;
    RocksdbOptions look;
    look.read_only = true;
    const auto image = RocksdbStore::open(killed.place.dir, look);
    return image && (*image)->get(Family::journal, keys::journal(0, 0))->has_value();
  }));
  killed.restart();
  CHECK(killed->log_end(0).index == 1);
  CHECK(killed->feed_end() == 0);
  // Nothing is rebuilt of it, and it is not called damaged.
  CHECK(*half_copied(killed.place.store()) == std::vector<ShardNumber>{0});
  killed->apply(Places{{0, 1, 0}});
  CHECK(killed->feed_end() == count);
  killed.restart();
  CHECK(verify(killed.place.store()).is_clean());
}

FOR_EVERY_STORE("a start does not bring back what was replaced in the log") {
  for (const bool is_applied : {false, true}) {
    JournalOn<Place> journal;
    // The records have entries of another shard that wait, so none of them may be forgotten.
    propose(journal, {{0, "a"}, {3, "x"}});
    propose(journal, {{0, "b"}, {3, "y"}});
    propose(journal, {{0, "c"}, {3, "z"}});
    begin(journal, {0, 1, 2});
    if (is_applied) journal->apply(Places{{0, 1, 0}});
    journal.restart();
    if (is_applied) journal->apply(Places{{0, 1, 0}});  // not stored as committed
    CHECK(journal->log_end(0) == LogPlace{0, 1, 2});
    CHECK(journal->log_end(3).index == 3);
    propose(journal, {{0, "b"}});
    journal->apply(Places{{0, 2, 0}, {3, 3, 0}});
    CHECK(records_of(journal, 0, "a") == 0);
    CHECK(records_of(journal, 0, "b") == 1);
    CHECK(records_of(journal, 3, "z") == 1);
    CHECK_FALSE(journal->anything_waits());
    CHECK(verify(journal.place.store()).is_clean());
  }
}

// `usher rebuild` on a node of a cluster took with it what that node had told its leader to be on
// the disk; and what it left, the next start took for committed.
FOR_EVERY_STORE("what is written beside the logs takes and commits nothing that waits in them") {
  JournalOn<Place> journal;
  propose(journal, {{0, "a"}, {1, "b"}});
  propose(journal, {{0, "c"}});
  const std::string row = keys::row(1, "k", 1);
  const auto check_it_waits = [&] {
    CHECK(journal->log_end(0).index == 2);
    CHECK(journal->applied_end(0).index == 0);
    CHECK(records_of(journal, 0, "a") == 0);
  };
  journal.journal.reset();
  journal.place.restart();
  for (const char* value : {"first", "second"}) {
    WriteBatch batch;
    batch.put(Family::views, row, value);
    REQUIRE(journal.place.store().write(batch).has_value());
  }
  journal.restart();
  check_it_waits();
  journal.options.label = "as a start writes it";
  journal.restart();
  check_it_waits();
  CHECK(journal->log_end(1).index == 1);

  // A later start does not make it again over what has followed, though shard 0 goes on waiting.
  Append newer = to_stream(1, "b", 1, records({"x"}));
  newer.rows.push_back({1, "k", "third"});
  propose(*journal.journal, journal->prepare({&newer, 1}));
  CHECK(journal->apply(Places{{1, 2, 0}}).size() == 2);
  journal.restart();
  check_it_waits();
  CHECK(records_of(journal, 1, "b") == 2);
  CHECK(*journal.place.store().get(Family::views, row) == "third");
}

FOR_EVERY_STORE("what was written beside the logs just before a kill is not made a second time") {
  JournalOn<Place> journal;
  propose(journal, {{0, "a"}}, {with_others});
  const std::string row = keys::row(1, "k", 1);
  WriteBatch batch;
  batch.put(Family::views, row, "old");
  REQUIRE(journal->sync(encode_redo(batch)).has_value());  // the first half of Store::write
  journal.restart();

  Append newer = to_stream(1, "b", 0, records({"x"}));
  newer.rows.push_back({1, "k", "new"});
  propose(*journal.journal, journal->prepare({&newer, 1}));
  CHECK(journal->apply(Places{{1, 1, 0}}).size() == 1);
  journal.restart();
  CHECK(journal->log_end(0).index == 1);
  CHECK(journal->applied_end(0).index == 0);
  CHECK(*journal.place.store().get(Family::views, row) == "new");
}

FOR_EVERY_STORE("a promise is kept, whatever becomes of its record") {
  JournalOn<Place> journal;
  const LoggedPromise promise{.shard = 2, .term = 7, .vote = 3, .commit = 0};
  propose(*journal.journal, {}, {promise});
  CHECK(journal->promise(2) == promise);
  // A turn whose sync commits it lets go of all records before it.
  REQUIRE(journal.write(to_stream(1, "a", 0, records({"x"}))).has_value());
  journal.restart();
  CHECK(journal->promise(2) == promise);
  REQUIRE(journal.write(to_stream(1, "a", 1, records({"y"}))).has_value());
  journal.restart();
  journal.restart();
  CHECK(journal->promise(2) == promise);
}

TEST_CASE("what was taken out of a turn is not in it, and the rest is as it was") {
  for (const auto shard : std::vector<ShardNumber>{0, 1, 2}) {
    JournalOn<MemoryPlace> journal;
    std::vector<Append> appends;
    for (const auto each : std::vector<ShardNumber>{0, 1, 2}) {
      appends.push_back(to_stream(each, "s", 0, records({"x"})));
      appends.push_back(to_stream(each, "t", 0, records({"y"})));
    }
    auto turn = journal->prepare(appends);
    Journal::take_out(turn, shard, StorageError::stale_epoch);
    for (std::size_t i = 0; i < appends.size(); ++i) {
      CHECK(turn.outcomes()[i].has_value() == (appends[i].shard != shard));
      if (appends[i].shard == shard) continue;
      CHECK(turn.entries()[turn.entry_of(i)].shard == appends[i].shard);
      CHECK(turn.within_entry(i).first_seq == i % 2);
    }
    propose(*journal.journal, turn);
    journal->apply(Places{{0, 1, 0}, {1, 1, 0}, {2, 1, 0}});
    for (const auto each : std::vector<ShardNumber>{0, 1, 2})
      CHECK(records_of(journal, each, "t") == (each == shard ? 0 : 1));
    CHECK(verify(journal.place.store()).is_clean());
  }
}

TEST_CASE("a proposal that is changed in any bit, cut or continued is damaged") {
  WriteBatch batch;
  batch.put(Family::views, "key", "value");
  const std::string row = encode_changes(batch);
  const std::vector<LoggedEntry> entries{
      {.shard = 3, .index = 300, .term = 2, .next = 4, .records = 1, .changes = row},
      {.shard = 5, .kind = LogKind::empty, .index = 1, .term = 3},
      {.shard = 6, .kind = LogKind::copied, .index = 9, .term = 3, .since = 4}};
  std::vector<std::string> bytes(entries.size());
  std::ranges::transform(entries, bytes.begin(), encode_entry);
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    const auto entry = parse_entry(bytes[i]);
    REQUIRE(entry.has_value());
    CHECK(entry->index == entries[i].index);
    CHECK(entry->since == entries[i].since);
    CHECK(encode_entry(*entry) == bytes[i]);
    CHECK_FALSE(parse_entry(bytes[i] + "x").has_value());
    CHECK_FALSE(parse_entry(bytes[i].substr(1)).has_value());
  }
  const std::vector<LoggedPromise> promises{{3, 300, 2, 299}, {5, 3, 1, 0}};
  const std::string intact = encode_proposal({bytes.begin(), bytes.end()}, promises);
  CHECK(read_logged_promises(intact) == promises);
  CHECK(read_logged_entries(intact).size() == 3);
  CHECK(is_proposal(intact));
  check_no_damage_is_read(intact,
                          [](const std::string& read) { return decode_redo(read).has_value(); });
}

FOR_EVERY_STORE("a record may have several entries of one shard, as they come from its leader") {
  JournalOn<Place> journal;
  JournalOn<MemoryPlace> leader;
  std::vector<std::string> entries;
  for (const char* stream : {"a", "b", "c"}) {
    const Append one = to_stream(1, stream, 0, records({stream}));
    const auto turn = leader->prepare({&one, 1});
    entries.push_back(leader->encode(turn).front());
    propose(*leader.journal, turn);
  }
  std::string record = encode_proposal({entries.begin(), entries.end()}, {{1, 1, 2, 2}});
  const auto number = journal->sync(record);
  REQUIRE(number.has_value());
  journal->keep(*number, std::move(record));
  CHECK(journal->log_end(1) == leader->log_end(1));
  journal.restart();
  CHECK(journal->applied_end(1).index == 2);
  CHECK(journal->log_end(1).index == 3);
  std::vector<FeedRecord> feed;
  journal->apply(Places{{1, 3, 0}}, &feed);
  REQUIRE(feed.size() == 1);
  CHECK(feed[0].seq == 3);
  CHECK(feed[0].record.stream == "c");
  CHECK(verify(journal.place.store()).is_clean());
}

FOR_EVERY_STORE("a copy stands for the entries that are missing, and for what waited of them") {
  JournalOn<MemoryPlace> leader;
  for (const char* stream : {"a", "b", "c", "d"}) propose(leader, {{1, stream}});
  leader->apply(Places{{1, 4, 0}});
  for (const bool is_applied : {true, false}) {
    JournalOn<Place> journal;
    propose(journal, {{1, "a"}, {2, "x"}}, {with_others});
    journal->apply(Places{{1, 1, 0}});
    propose(journal, {{1, "other"}});
    const auto missing = leader->read_bytes(1, 1, 4, 1 << 20);
    REQUIRE(missing.has_value());
    const auto entry = copied_entry(journal, leader->applied_tail(1), *missing);
    REQUIRE(entry.has_value());
    std::string record = encode_proposal({*entry}, {});
    const auto number = journal->sync(record);
    REQUIRE(number.has_value());
    journal->keep(*number, std::move(record));
    if (is_applied) {
      const auto applied = journal->apply(Places{{1, 4, 0}});
      REQUIRE(applied.size() == 1);
      CHECK(applied[0].is_copy);
    }
    journal.restart();
    CHECK(journal->applied_tail(1) == leader->applied_tail(1));
    CHECK(records_of(journal, 1, "other") == 0);
    CHECK(records_of(journal, 1, "d") == 1);
    CHECK(journal->log_end(2).index == 1);
    CHECK(journal->feed_end() == 4);
    CHECK(verify(journal.place.store()).is_clean());
    propose(journal, {{1, "e"}});
    journal->apply(Places{{1, 5, 0}, {2, 1, 0}});
    CHECK(journal->feed_end() == 6);
    journal.restart();
    CHECK(verify(journal.place.store()).is_clean());
  }
}

// It said that it held what there had been when the node was started: nothing, where the cluster
// was founded empty. So backups of a directory that was lost took the place of good ones.
TEST_CASE("a backup of a node among others says how much it holds, and all of that is restored") {
  const auto backups = DiskPlace::make_directory(), restored = DiskPlace::make_directory();
  JournalOn<DiskPlace> journal;
  propose(journal, {{0, "a"}, {1, "b"}}, {with_others});
  journal->apply(Places{{0, 1, 0}, {1, 1, 0}});
  const auto made = journal.place.rocksdb().backup(backups);
  REQUIRE_MESSAGE(made.has_value(), made.error());
  CHECK(made->backup.records == 2);
  const auto done = RocksdbStore::restore(backups, restored);
  REQUIRE_MESSAGE(done.has_value(), done.error());
  CHECK(done->records == 2);
  {
    const auto opened = RocksdbStore::open(restored);
    REQUIRE_MESSAGE(opened.has_value(), opened.error());
    const auto there = open_journal(**opened, test_options());
    CHECK(there->shard_end(0) == 1);
    CHECK(there->shard_end(1) == 1);
    CHECK(is_after_restore(there->log_end(0).term));
  }
  std::filesystem::remove_all(backups);
  std::filesystem::remove_all(restored);
}

// Each has a feed of its own, and by that they were different shops.
TEST_CASE("backups of several nodes of a cluster are of one shop") {
  const auto backups = DiskPlace::make_directory();
  std::vector<std::uint32_t> origins;
  for (const Places& order : {Places{{0, 1, 0}, {1, 1, 0}}, Places{{1, 1, 0}, {0, 1, 0}}}) {
    JournalOn<DiskPlace> journal;
    propose(journal, {{0, "a"}, {1, "b"}}, {with_others});
    for (const LogPlace& place : order) journal->apply(Places{place});
    const auto made = journal.place.rocksdb().backup(backups);
    REQUIRE_MESSAGE(made.has_value(), made.error());
    origins.push_back(made->backup.origin);
  }
  CHECK(origins[0] != 0);
  CHECK(origins[0] == origins[1]);
  std::filesystem::remove_all(backups);
}

TEST_CASE("records that are not those that are missing make no copy") {
  JournalOn<MemoryPlace> leader;
  for (const char* stream : {"a", "b", "c"}) propose(leader, {{1, stream}});
  leader->apply(Places{{1, 3, 0}});
  JournalOn<MemoryPlace> journal;
  const auto end = leader->applied_tail(1);
  const auto all = *leader->read_bytes(1, 0, 3, 1 << 20);
  CHECK(copied_entry(journal, end, all).has_value());
  CHECK_FALSE(copied_entry(journal, end, {all.begin(), all.begin() + 2}).has_value());
  CHECK_FALSE(copied_entry(journal, end, {all[1], all[0], all[2]}).has_value());
  auto other = all;
  other[2].back() ^= 1;
  CHECK_FALSE(copied_entry(journal, end, other).has_value());
  propose(journal, {{1, "a"}});
  journal->apply(Places{{1, 1, 0}});
  CHECK_FALSE(copied_entry(journal, end, all).has_value());
  CHECK(leader->read_bytes(1, 0, 3, 1)->size() == 1);
}

// Entries are committed in another order than that of their records.
TEST_CASE("many turns that wait, over starts, are each in the feed once") {
  JournalOn<DiskPlace> journal{[] {
    auto options = test_options();
    options.version_cache_entries = 0;
    return options;
  }()};
  propose(*journal.journal, {}, {with_others});
  for (int i = 0; i < 200; ++i) {
    propose(journal, {{static_cast<ShardNumber>(i % 4), "s" + std::to_string(i)},
                      {static_cast<ShardNumber>((i + 1) % 4), "t" + std::to_string(i)}});
    if (i % 3 == 2) {
      Places committed;
      for (ShardNumber shard = 0; shard < 4; ++shard)
        committed.push_back({shard, journal->log_end(shard).index - (i % 2), 0});
      journal->apply(committed);
    }
    if (i % 50 == 49) {
      journal.restart();
      CHECK(verify(journal.place.store()).is_clean());
    }
  }
  Places all;
  for (ShardNumber shard = 0; shard < 4; ++shard) all.push_back(journal->log_end(shard));
  journal->apply(all);
  CHECK(journal->feed_end() == 400);
  CHECK(verify(journal.place.store()).is_clean());
}

}  // namespace
}  // namespace usher::proposal_test
