// When compactions and flushes rest. Only what holds on the busiest machine is asked: that a rest
// is no shorter than it should be, and that there is none.
#include "persistence/rocksdb/rocksdb_pace.hpp"

#include <sys/resource.h>

#include <chrono>
#include <ctime>

#include "persistence/rocksdb/rocksdb_database.hpp"
#include "persistence/rocksdb/write_behind.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/eventually.hpp"

namespace usher::rocksdb_pace_test {
namespace {

using namespace std::chrono_literals;

constexpr auto work = 20ms;

struct Written {
  std::chrono::nanoseconds took;
  long pauses = 0;  // that the thread has made of its own accord
};

long pauses_of_thread() {
  rusage usage{};
  ::getrusage(RUSAGE_THREAD, &usage);
  return usage.ru_nvcsw;
}

void keep_busy() {
  const auto used = [] {
    timespec time{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return std::chrono::seconds{time.tv_sec} + std::chrono::nanoseconds{time.tv_nsec};
  };
  for (const auto until = used() + work; used() < until;) continue;
}

// As RocksDB writes a table of one block.
Written write_table(const std::shared_ptr<TablePace>& pace, int level) {
  rocksdb::TablePropertiesCollectorFactory::Context context{};
  context.column_family_id = 0;
  context.level_at_creation = level;
  const auto began = std::chrono::steady_clock::now();
  const std::unique_ptr<rocksdb::TablePropertiesCollector> table{
      TablePace::rests_by(pace)->CreateTablePropertiesCollector(context)};
  keep_busy();
  const long before = pauses_of_thread();
  table->BlockAdd(0, 0, 0);
  return {std::chrono::steady_clock::now() - began, pauses_of_thread() - before};
}

TEST_CASE("given a compaction that keeps up, then it works for a quarter of the time at most") {
  CHECK(write_table(std::make_shared<TablePace>(), 1).took >= 4 * work);
}

TEST_CASE("given a flush, then it rests until too much was written behind it") {
  const auto pace = std::make_shared<TablePace>();
  CHECK(write_table(pace, 0).pauses == 0);  // of a start
  pace->let_flushes_lag(1'000);
  pace->wrote(999);
  CHECK(write_table(pace, 0).took >= 4 * work);
  pace->wrote(1);
  CHECK(write_table(pace, 0).pauses == 0);
  CHECK(pace->may_compaction_rest());
}

TEST_CASE("given somebody who waits for them, then neither flushes nor compactions rest") {
  const auto pace = std::make_shared<TablePace>();
  pace->let_flushes_lag(1'000);
  {
    const TablePace::Awaited by_one{*pace};
    {
      const TablePace::Awaited by_another{*pace};
    }
    CHECK(write_table(pace, 0).pauses == 0);
    CHECK(write_table(pace, 1).pauses == 0);
  }
  CHECK(pace->may_flush_rest());
  CHECK(pace->may_compaction_rest());
}

TEST_CASE("given a quarter of the log's bound behind a flush, then only the next one may rest") {
  DiskPlace place;
  place.close();
  RocksdbOptions options;
  options.wal_bytes_max = 4 << 20;
  const auto opened = open_rocksdb(database_folder(place.dir), options, OpenMode::existing,
                                   std::make_shared<FirstFailure>());
  REQUIRE(opened.has_value());
  RocksdbDatabase& database = **opened;
  WriteBehind behind{database, {}, {}};
  RedoNumber number = 0;
  const auto write = [&](std::size_t bytes) {
    WriteBatch batch;
    batch.put(Family::snapshots, "key", std::string(bytes, 'x'));
    behind.add(encode_redo(batch), ++number);
    (void)behind.catch_up();
  };
  write(1'000 << 10);
  CHECK(database.pace->may_flush_rest());
  write(24 << 10);
  CHECK_FALSE(database.pace->may_flush_rest());
  REQUIRE(database.flush().ok());
  CHECK(database.pace->may_flush_rest());
}

TEST_CASE("given flushes that pile up, then compactions do not rest until they have caught up") {
  struct Behind {
    std::size_t wal_bytes_max;
    Family family;
    int tables;
  };
  for (const Behind behind : {Behind{128 << 20, Family::snapshots, 12},
                              {128 << 20, Family::journal, 12},
                              {16 << 20, Family::snapshots, 12},
                              {16 << 20, Family::journal, 20}}) {
    CAPTURE(behind.wal_bytes_max);
    CAPTURE(name_of(behind.family));
    DiskPlace place;
    place.close();
    place.options.wal_bytes_max = behind.wal_bytes_max;
    const auto opened = open_rocksdb(database_folder(place.dir), place.options, OpenMode::existing,
                                     std::make_shared<FirstFailure>());
    REQUIRE(opened.has_value());
    RocksdbDatabase& database = **opened;
    auto* const family = database.family(behind.family);
    REQUIRE(database.db->SetOptions(family, {{"disable_auto_compactions", "true"}}).ok());
    for (int tables = 0; tables < behind.tables; ++tables) {
      CHECK(database.pace->may_compaction_rest());
      REQUIRE(database.db->Put({}, family, "key", "value").ok());
      REQUIRE(database.db->Flush({}, database.handles).ok());
    }
    CHECK(testing::eventually([&] { return !database.pace->may_compaction_rest(); }));
    REQUIRE(database.db->SetOptions(family, {{"disable_auto_compactions", "false"}}).ok());
    CHECK(testing::eventually([&] { return database.pace->may_compaction_rest(); }));
  }
}

}  // namespace
}  // namespace usher::rocksdb_pace_test
