// The snapshot cache, the key frontier and non-blocking reads save work and never change a result.
#include <fcntl.h>
#include <unistd.h>

#include <atomic>
#include <fstream>
#include <map>
#include <set>
#include <thread>

#include "base/bytes.hpp"
#include "persistence/rocksdb/key_frontier.hpp"
#include "persistence/rocksdb/rocksdb_reads.hpp"
#include "persistence/rocksdb/rocksdb_table_file.hpp"
#include "persistence/rocksdb/snapshot_cache.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/dice.hpp"

namespace usher::read_shortcuts_test {
namespace {

using Value = std::optional<std::string>;
using Verdict = KeyFrontier::Verdict;

std::string key_of(std::uint64_t number) { return ByteWriter{}.raw("kind").u64(number).take(); }

void put(auto& target, std::string_view key, std::optional<std::string_view> value) {
  const RedoChange change{Family::snapshots, key, value};
  target.apply({&change, 1});
}

void write(Store& store, const std::string& key, Value value) {
  WriteBatch batch;
  batch.puts.push_back({Family::snapshots, key, std::move(value)});
  REQUIRE(store.write(batch).has_value());
}

struct SmallCacheStore : DiskPlace {
  SmallCacheStore() {
    options.snapshot_cache_bytes = SnapshotCache::entry_bytes_max;
    options.syncs = false;
    restart();
  }
};

}  // namespace

TEST_CASE("the snapshot cache keeps the newest entries that fit") {
  SnapshotCache cache{64 << 10};
  const std::string value(1'000, 'x');
  for (std::uint64_t number = 0; number < 200; ++number) put(cache, key_of(number), value);
  for (std::uint64_t number = 0; number < 200; ++number)
    CHECK(cache.find(key_of(number)).has_value() == (number >= 200 - 64));
}

TEST_CASE("the snapshot cache forgets an outdated value, also if a slow reader brings it back") {
  SnapshotCache cache{1 << 20};
  cache.fill("key", "old", cache.mark());
  REQUIRE(cache.find("key") == "old");
  const auto read_at = cache.mark();
  SUBCASE("deleted") { put(cache, "key", std::nullopt); }
  SUBCASE("too large") { put(cache, "key", std::string(SnapshotCache::entry_bytes_max, 'x')); }
  SUBCASE("cleared") { cache.clear(); }
  cache.fill("key", "old", read_at);
  CHECK_FALSE(cache.find("key"));
}

TEST_CASE_FIXTURE(SmallCacheStore,
                  "reads and moments match a model across evictions and restarts") {
  test::Dice dice{1};
  std::map<std::string, Value> model, model_then;
  auto moment = store().moment();
  for (std::uint64_t step = 1; step <= 20'000; ++step) {
    const std::string key = key_of(step / 50 + dice.below(100));
    if (dice.one_in(3)) {
      model[key] = dice.one_in(8) ? Value{} : dice.bytes(dice.one_in(50) ? 20'000 : 300);
      write(store(), key, model[key]);
    }
    REQUIRE(moment->get(Family::snapshots, key).value() == model_then[key]);
    REQUIRE(store().get(Family::snapshots, key).value() == model[key]);
    if (step % 100 != 0) continue;
    moment.reset();
    if (step % 5'000 == 0) restart();
    moment = store().moment();
    model_then = model;
  }
}

TEST_CASE_FIXTURE(SmallCacheStore, "concurrent reads and moments never go back in time") {
  constexpr std::uint64_t last = 3'000;
  std::atomic<bool> went_back{false};
  const auto read = [&](const std::stop_token& stop) {
    Value newest;
    for (int turn = 0; !stop.stop_requested(); ++turn) {
      const auto seen = turn % 3 == 0 ? store().moment()->get(Family::snapshots, "counter")
                                      : store().get(Family::snapshots, "counter");
      if (seen.value() < std::exchange(newest, seen.value())) went_back = true;
    }
  };
  const std::jthread one{read}, another{read};
  for (std::uint64_t number = 1; number <= last; ++number) {
    write(store(), "counter", key_of(number));
    write(store(), "evicts", std::string(SnapshotCache::entry_bytes_max - 20, 'x'));
    REQUIRE(store().get(Family::snapshots, "counter") == key_of(number));
  }
  CHECK_FALSE(went_back);
}

TEST_CASE("the key frontier calls roughly ascending new keys absent, and never a stored one") {
  KeyFrontier frontier{/*generation_keys=*/50};
  CHECK(frontier.check(Family::snapshots, key_of(9)) == Verdict::needs_bound);
  frontier.set_bound(key_of(9), key_of(5));
  std::set<std::string> stored{key_of(5)};
  test::Dice dice{1};
  for (std::uint64_t step = 1; step <= 400; ++step) {
    const std::string key = key_of(10 * step + dice.below(400));
    if (stored.insert(key).second)
      REQUIRE(frontier.check(Family::snapshots, key) == Verdict::absent);
    put(frontier, key, "");
    for (const std::string& each : stored)
      REQUIRE(frontier.check(Family::snapshots, each) == Verdict::may_exist);
  }
}

TEST_CASE_FIXTURE(DiskPlace, "a non-blocking reader opens no table and returns no partial block") {
  const std::string path = dir / "table";
  std::ofstream{path} << "block";
  std::unique_ptr<rocksdb::FSRandomAccessFile> file;
  REQUIRE(open_table_file(path, &file).ok());
  std::array<char, 8> buffer{};
  rocksdb::Slice result;
  REQUIRE(file->Read(1, buffer.size(), {}, &result, buffer.data(), nullptr).ok());
  CHECK(result.ToString() == "lock");

  NonBlockingReads reads;
  SUBCASE("open") { CHECK_FALSE(open_table_file(path, &file).ok()); }
  SUBCASE("read") {
    CHECK_FALSE(file->Read(1, buffer.size(), {}, &result, buffer.data(), nullptr).ok());
  }
  CHECK(reads.has_refused());
}

TEST_CASE_FIXTURE(DiskPlace,
                  "a miss in the page cache is neither a missing key nor a disk failure") {
  constexpr std::uint64_t keys = 20'000;
  WriteBatch batch;
  for (std::uint64_t number = 0; number < keys; ++number)
    batch.put(Family::snapshots, key_of(number), key_of(number * number));
  REQUIRE(store().write(batch).has_value());
  restart();
  for (const auto& file : std::filesystem::directory_iterator{dir / "db"}) {
    if (file.path().extension() != ".sst") continue;
    const int descriptor = ::open(file.path().c_str(), O_RDONLY);
    REQUIRE(::posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED) == 0);
    ::close(descriptor);
  }
  const std::uint64_t blocking_reads = store().disk_reads().begun;
  for (std::uint64_t number = 0; number < keys; number += 97) {
    const auto value = store().get(Family::snapshots, key_of(number), Reach::memory);
    REQUIRE(
        (value ? *value == key_of(number * number) : value.error() == StorageError::not_in_memory));
  }
  CHECK(store().disk_reads().begun == blocking_reads);
  CHECK(store().failed_reads().count == 0);
}

TEST_CASE_FIXTURE(DiskPlace, "non-blocking reads are off while an existing table is closed") {
  const std::string path = dir / "table";
  std::ofstream{path} << "block";
  WatchedReads reads{rocksdb::FileSystem::Default()};
  CHECK_FALSE(reads.can_read_without_blocking());
  std::unique_ptr<rocksdb::FSRandomAccessFile> file;
  reads.allow_non_blocking_reads(
      [&] { return reads.NewRandomAccessFile(path, {}, &file, nullptr).ok(); });
  CHECK(reads.can_read_without_blocking());
  file.reset();
  CHECK_FALSE(reads.can_read_without_blocking());
  REQUIRE(reads.DeleteFile(path, {}, nullptr).ok());
  CHECK(reads.can_read_without_blocking());
}

}  // namespace usher::read_shortcuts_test
