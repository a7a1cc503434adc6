// Segments (persistence/rocksdb/rocksdb_segments.hpp) change how records are stored, and nothing
// that a reader sees.
#include <rocksdb/db.h>

#include <algorithm>
#include <random>

#include "persistence/journal/verify.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/rocksdb/segment_codec.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/eventually.hpp"

namespace usher::segments_test {
namespace {

using Entries = std::vector<std::pair<std::string, std::string>>;

Entries scanned(const Store& store, const KeyRange& range) {
  Entries entries;
  const auto at = store.scan(Family::journal, range);
  for (; at->valid(); at->next()) entries.emplace_back(at->key(), at->value());
  REQUIRE_FALSE(at->error());
  return entries;
}

// How many records each RocksDB key of a closed store holds.
std::vector<std::size_t> stored_runs(const std::filesystem::path& folder) {
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  std::unique_ptr<rocksdb::DB> db;
  rocksdb::DB* opened = nullptr;
  REQUIRE(rocksdb::DB::OpenForReadOnly({}, folder / "db", {{"default", {}}, {"journal", {}}},
                                       &handles, &opened)
              .ok());
  db.reset(opened);
  std::vector<std::size_t> counts;
  {
    const std::unique_ptr<rocksdb::Iterator> at{db->NewIterator({}, handles.back())};
    for (at->SeekToFirst(); at->Valid(); at->Next())
      counts.push_back(run_of_key(at->key().ToStringView()).value().count);
  }
  for (auto* handle : handles) REQUIRE(db->DestroyColumnFamilyHandle(handle).ok());
  return counts;
}

std::uint32_t format_of(const Store& store) {
  return keys::read_format_value(store.get(Family::meta, keys::format()).value().value())
      .value()
      .version;
}

TEST_CASE("a store with segments answers every read as a store without them does") {
  constexpr ShardNumber shards = 3;
  for (unsigned seed = 1; seed <= 3; ++seed) {
    CAPTURE(seed);
    std::mt19937 random{seed};
    const auto below = [&](std::uint64_t bound) { return random() % bound; };
    DiskPlace disk;
    MemoryPlace model;
    open_journal(disk.store(), test_options(shards));
    std::array<Offset, shards> ends{};
    for (int step = 0; step < 120; ++step) {
      if (step >= 10) disk.store().allow_segments();
      const auto shard = static_cast<ShardNumber>(below(shards));
      const auto any_key = [&] { return keys::journal(shard, below(ends.at(shard) + 3)); };
      // A snapshot transfer may write records again, and a repair may delete one.
      Offset next = below(5) == 0 ? below(ends.at(shard) + 1) : ends.at(shard);
      WriteBatch batch;
      for (auto count = 1 + below(below(8) == 0 ? 600 : 12); count > 0; --count)
        batch.put(
            Family::journal, keys::journal(shard, next++),
            std::string(below(40) == 0 ? 20'000 : below(90), static_cast<char>('a' + step % 26)));
      ends.at(shard) = std::max(ends.at(shard), next);
      if (below(10) == 0) batch.erase(Family::journal, any_key());
      REQUIRE(disk.store().write(batch).has_value());
      REQUIRE(model.store().write(batch).has_value());
      if (below(40) == 0) disk.restart();

      const std::string key = any_key();
      REQUIRE(disk.store().get(Family::journal, key) == model.store().get(Family::journal, key));
      for (const Direction direction : {Direction::ascending, Direction::descending}) {
        const std::string one = any_key(), other = any_key();
        for (KeyRange range : {KeyRange{std::min(one, other), std::max(one, other)},
                               keys::all_with(keys::shard_prefix(shard)), KeyRange{one, {}}}) {
          range.direction = direction;
          REQUIRE(scanned(disk.store(), range) == scanned(model.store(), range));
        }
      }
    }
    disk.close();
    CHECK(std::ranges::max(stored_runs(disk.dir)) > 1);
  }
}

struct SegmentsSpec : JournalOn<DiskPlace> {
  void append(ShardNumber shard, const std::string& stream) {
    REQUIRE(write(to_stream(shard, stream, 0, records({"a", "b", "c"}))).has_value());
    REQUIRE(payloads(journal->read_stream(shard, stream, 0, 9).value()) == Texts{"a", "b", "c"});
  }
  std::vector<std::size_t> runs() {
    journal.reset();
    place.close();
    const auto counts = stored_runs(place.dir);
    restart();
    return counts;
  }
};

TEST_CASE_FIXTURE(SegmentsSpec,
                  "a store keeps the format of release 0.5.0 until it may use segments") {
  append(1, "old");
  CHECK(runs() == std::vector<std::size_t>{1, 1, 1});
  CHECK(format_of(place.store()) == 5);

  journal->allow_segments();
  append(1, "new");
  CHECK(runs() == std::vector<std::size_t>{1, 1, 1, 3});
  CHECK(format_of(place.store()) == 7);

  append(1, "after a restart");
  CHECK(runs() == std::vector<std::size_t>{1, 1, 1, 3, 3});
  CHECK(journal->read_shard(1, 2, 5).value().size() == 5);
  CHECK(verify(place.store()).is_clean());
}

TEST_CASE_FIXTURE(SegmentsSpec, "a kill around the first segment loses no record") {
  append(1, "old");
  journal->allow_segments();
  for (int written = 1; written <= 3; ++written) {
    append(1, std::to_string(written));
    DiskPlace killed;
    killed.close();
    REQUIRE(copy_at_one_moment(place.dir, killed.dir));
    killed.open();
    CHECK(open_journal(killed.store(), options)->shard_end(1) == 3 + 3 * written);
    CHECK(verify(killed.store()).is_clean());
  }
}

TEST_CASE_FIXTURE(SegmentsSpec, "a backup with segments is restored whole") {
  journal->allow_segments();
  append(1, "first");
  append(2, "second");
  DiskPlace backups, restored;
  restored.close();
  std::filesystem::remove_all(restored.dir);
  REQUIRE(place.rocksdb().backup(backups.dir / "backups").has_value());
  REQUIRE(RocksdbStore::restore(backups.dir / "backups", restored.dir).has_value());
  restored.open();
  CHECK(scanned(restored.store(), {}) == scanned(place.store(), {}));
  CHECK(verify(restored.store()).is_clean());
}

TEST_CASE_FIXTURE(SegmentsSpec, "a dropped shard loses its segments, and the store stays marked") {
  journal->allow_segments();
  append(1, "dropped");
  append(2, "kept");
  REQUIRE(journal->drop_shards(ShardSet{1}).has_value());
  REQUIRE(testing::eventually([&] { return !journal->is_purging(1); }));
  CHECK(runs() == std::vector<std::size_t>{3});
  CHECK(format_of(place.store()) == 8);
  REQUIRE(journal->host_shards(ShardSet{1}).has_value());
  CHECK(journal->read_shard(1, 0, 9).value().empty());
}

}  // namespace
}  // namespace usher::segments_test
