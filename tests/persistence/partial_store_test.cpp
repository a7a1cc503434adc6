// Dropping shards and hosting them again, with crashes in between; and collecting partial stores.
#include <random>

#include "persistence/journal/kept_rows.hpp"
#include "persistence/journal/shard_sources.hpp"
#include "persistence/journal/verify.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/wal/dropped_shards.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/eventually.hpp"

namespace usher::partial_store_test {
namespace {

using testing::eventually;

// Logs a new stream with a snapshot, a reminder and a row, as a replica does.
void log_stream(Journal& journal, ShardNumber shard, const std::string& name,
                bool is_committed = true, const std::string& payload = "payload") {
  Append append = to_stream(shard, name, 0, {NewRecord{1, 1, payload}});
  append.streams.front().state = payload;
  append.reminders.push_back({{1, name, 1}});
  append.rows.push_back({1, name + ".", payload});
  const auto turn = journal.prepare({&append, 1});
  REQUIRE(turn.outcomes().front().has_value());
  const auto entries = journal.encode(turn);
  const LogIndex commit =
      is_committed ? turn.entries().front().index : journal.applied_end(shard).index;
  std::string record = encode_proposal({entries.front()}, {{shard, 0, 2, commit}});
  const RedoNumber number = journal.sync(record).value();
  journal.keep(number, std::move(record));
  if (is_committed) journal.apply(turn.entries());
}

void fill_shards(Journal& journal) {
  for (ShardNumber shard = 0; shard < 4; ++shard) log_stream(journal, shard, "old");
}

void drop_and_purge(Journal& journal, const ShardSet& shards) {
  REQUIRE(journal.drop_shards(shards).has_value());
  REQUIRE(eventually([&] { return !journal.is_purging(shards.back()); }));
}

std::size_t row_count(const Journal& journal, const ShardSet* shards = nullptr) {
  return journal.read_rows({1, {}, {}, Direction::ascending, shards}, 10'000).value().size();
}

std::uint32_t format_of(const Journal& journal) {
  return keys::read_format_value(**journal.store().get(Family::meta, keys::format()))->version;
}

template <class T>
bool is_not_held(const std::expected<T, StorageError>& read) {
  return !read && read.error() == StorageError::not_held;
}

void check_returns_empty(Journal& journal, ShardNumber shard) {
  const ShardSet one{shard};
  REQUIRE(eventually([&] { return !journal.is_purging(shard); }));
  REQUIRE(journal.host_shards(one).has_value());
  CHECK(journal.log_end(shard).index == 0);
  CHECK(journal.promise(shard).vote == 0);
  CHECK(journal.read_shard(shard, 0, 1).value().empty());
  CHECK_FALSE(journal.read_snapshot(shard, "old").value().has_value());
  CHECK(journal.read_reminders(shard, {}, 10, 1).value().empty());
  CHECK(row_count(journal, &one) == 0);
}

TEST_CASE_TEMPLATE("every read of a dropped shard fails, also after a restart", Place, MemoryPlace,
                   DiskPlace) {
  JournalOn<Place> journal;
  fill_shards(*journal);
  CHECK(format_of(*journal) == 5);
  const ShardSet dropped{1}, some{0, 3};
  REQUIRE(journal->drop_shards(dropped).has_value());
  for (int start = 0; start < 2; ++start, journal.restart()) {
    CHECK(format_of(*journal) == 6);
    CHECK(shard_ranges(journal->held_shards()) == "0, 2-3");
    CHECK(is_not_held(journal->read_stream(1, "old", 0, 1)));
    CHECK(is_not_held(journal->read_snapshot(1, "old")));
    CHECK(is_not_held(journal->read_shard(1, 0, 1)));
    CHECK(is_not_held(journal->read_bytes(1, 0, 1, 1)));
    CHECK(is_not_held(journal->read_reminders(1, {}, 10, 1)));
    CHECK(is_not_held(journal->read_rows({1, {}, {}, Direction::ascending, &dropped}, 1)));
    CHECK(is_not_held(journal->read_feed(0, 1)));
    CHECK_FALSE(journal.write(to_stream(1, "new", 0, records({"x"}))).has_value());
    CHECK(row_count(*journal) == 3);
    CHECK(row_count(*journal, &some) == 2);
    CHECK(verify(journal.place.store()).is_clean());
  }
}

TEST_CASE_TEMPLATE("a store that holds every shard again restarts in format 5", Place, MemoryPlace,
                   DiskPlace) {
  JournalOn<Place> journal;
  fill_shards(*journal);
  journal.restart();
  drop_and_purge(*journal, {1});
  check_returns_empty(*journal, 1);
  log_stream(*journal, 1, "old");
  log_stream(*journal, 2, "pending", false);
  CHECK_FALSE(journal->has_feed());
  journal.restart();
  log_stream(*journal, 2, "new");
  journal.restart();
  CHECK(format_of(*journal) == 5);
  CHECK(journal->read_feed(0, 10).value().size() == 6);
  CHECK(verify(journal.place.store()).is_clean());
}

TEST_CASE("a crash at any write of a drop keeps the shard whole or drops it for good") {
  for (const int failing : {1, 2, 3})
    for (const auto outcome : {MemoryDisk::Outcome::lost, MemoryDisk::Outcome::kept}) {
      CAPTURE(failing);
      JournalOn<MemoryPlace> journal;
      MemoryDisk& disk = *journal.place.disk;
      const auto crash = [&] { disk.forget_unflushed(50), journal.restart(); };
      disk.flush();
      log_stream(*journal, 0, "pending", false);  // holds the redo mark back
      log_stream(*journal, 1, "old");
      log_stream(*journal, 1, "pending", false);
      int writes = 0;
      disk.on_write([&](const WriteBatch&) {
        return ++writes == failing ? std::optional{outcome} : std::nullopt;
      });
      disk.pause_purges(true);
      CHECK(journal->drop_shards(ShardSet{1}).has_value() == (failing == 3));
      disk.on_write({});
      crash();
      REQUIRE(journal->holds(1) == (failing == 1 && outcome == MemoryDisk::Outcome::lost));
      if (journal->holds(1)) {
        CHECK(journal->log_end(1).index == 2);
        continue;
      }
      CHECK(journal->is_purging(1));
      CHECK(row_count(*journal) == 0);
      disk.pause_purges(false);
      crash();
      check_returns_empty(*journal, 1);
      log_stream(*journal, 1, "new");
      crash();
      CHECK(journal->log_end(1).index == 1);
      CHECK(row_count(*journal) == 1);
      CHECK(journal->waiting(0).size() == 1);
      CHECK(verify(journal.place.store()).is_clean());
    }
}

TEST_CASE("a process that is killed before or after the purge never gets the shard's data back") {
  JournalOn<DiskPlace> journal;
  fill_shards(*journal);
  log_stream(*journal, 0, "pending", false);
  log_stream(*journal, 1, "pending", false);
  REQUIRE(journal->drop_shards(ShardSet{1}).has_value());
  for (int kills = 0; kills < 2; ++kills) {
    DiskPlace killed;
    killed.close();
    REQUIRE(eventually([&] { return copy_at_one_moment(journal.place.dir, killed.dir); }));
    killed.open();
    const auto recovered = open_journal(killed.store(), test_options());
    CHECK_FALSE(recovered->holds(1));
    CHECK(recovered->waiting(0).size() == 1);
    check_returns_empty(*recovered, 1);
    CHECK(verify(killed.store()).is_clean());
    REQUIRE(eventually([&] { return !journal->is_purging(1); }));
  }
}

TEST_CASE("a new replica that has applied nothing can drop every shard") {
  JournalOn<DiskPlace> journal;
  const std::string start = encode_proposal({}, {});
  journal->keep(journal->sync(start).value(), start);
  drop_and_purge(*journal, {0, 1, 2, 3});
  journal.restart();
  CHECK(journal->held_shards().empty());
  check_returns_empty(*journal, 2);
}

TEST_CASE("dropping three of four shards frees their disk space") {
  JournalOn<DiskPlace> journal;
  std::mt19937 random{1};
  for (int i = 0; i < 32; ++i) {
    std::string payload(32 << 10, '\0');
    for (char& byte : payload) byte = static_cast<char>(random());
    log_stream(*journal, static_cast<ShardNumber>(i % 4), std::to_string(i), true, payload);
  }
  journal.restart();
  const auto table_bytes = [&] {
    std::uintmax_t bytes = 0;
    for (const auto& [name, size] : files(journal.place.dir))
      bytes += name.ends_with(".sst") ? size : 0;
    return bytes;
  };
  const auto before = table_bytes();
  drop_and_purge(*journal, {0});  // so that the second purge meets compacted tables
  drop_and_purge(*journal, {1, 3});
  CHECK(eventually([&] { return table_bytes() < before * 3 / 10; }));
  CHECK(row_count(*journal) == 8);
  CHECK_FALSE(journal.place.rocksdb().backup(journal.place.dir / "backups").has_value());
}

TEST_CASE("a source is cut after the last record of a given stamp") {
  JournalOn<MemoryPlace> journal;
  log_stream(*journal, 0, "a", true, "first");
  const keys::ShardTail earlier = local_source(*journal, 0).end;
  log_stream(*journal, 0, "b", true, "second");
  const keys::ShardTail wanted = local_source(*journal, 0).end;
  log_stream(*journal, 0, "c", true, "third");
  const ShardSources cut{cut_after(wanted.stamp, 0, local_source(*journal, 0), earlier).value()};
  CHECK(cut[0].value().end.stamp == wanted.stamp);
  MergedRecords merged{cut};
  const auto page = merged.next_page().value();
  REQUIRE(page.size() == 2);
  CHECK(page.back().record.stream == "b");
  CHECK(merged.next_page().value().empty());
}

TEST_CASE("partial stores are collected into a complete one, piece by piece") {
  JournalOn<MemoryPlace> left, right;
  fill_shards(*left);
  fill_shards(*right);
  drop_and_purge(*left, {2, 3});
  drop_and_purge(*right, {0});
  const auto sources_of = [](std::initializer_list<const Journal*> journals) {
    ShardSources sources(4);
    for (const Journal* each : journals)
      for (const ShardNumber shard : each->held_shards())
        keep_most_advanced(sources[shard], local_source(*each, shard));
    return sources;
  };
  CHECK(missing_shards(sources_of({&*left})) == ShardSet{2, 3});
  MemoryPlace whole;
  const auto collect = [&](const ShardSources& sources, int writes = 100) {
    return collect_shards(
               whole.store(), sources, *left, [](auto&&...) { return std::optional{WriteBatch{}}; },
               [&] { return writes-- > 0 ? "" : "interrupted"; })
        .has_value();
  };
  REQUIRE(collect(sources_of({&*left, &*right})));

  REQUIRE(right.write({3, 0, {}, {}, {{kept_views_from, "position", "7"}}}).has_value());
  for (int i = 0; i < 12; ++i)
    log_stream(*right, 1, std::to_string(i), i < 9, std::string(100 << 10, 'x'));
  ShardSources sources = sources_of({&*left, &*right});
  CHECK_FALSE(collect(sources, 1));
  CHECK(is_continued_by(whole.store(), sources).value());
  REQUIRE(collect(sources));
  const auto collected = open_journal(whole.store(), test_options());
  CHECK(collected->read_feed(0, 100).value().size() == 16);  // with the three pending ones
  CHECK(collected->read_rows({kept_views_from, {}, {}}, 2).value().at(0).value == "7");
  CHECK(verify(whole.store()).is_clean());

  for (int i = 0; i < 13; ++i) log_stream(*left, 1, "diverged " + std::to_string(i));
  sources = sources_of({&*left, &*right});
  CHECK_FALSE(is_continued_by(whole.store(), sources).value());
  CHECK_FALSE(collect(sources));
}

}  // namespace
}  // namespace usher::partial_store_test
