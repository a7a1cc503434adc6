// When compactions rest. Only what holds on the busiest machine is asked: that a rest is no shorter
// than it should be, and that there is none.
#include "persistence/rocksdb_pace.hpp"

#include <sys/resource.h>

#include <chrono>
#include <ctime>

#include "persistence/rocksdb_database.hpp"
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
Written write_table(const std::shared_ptr<CompactionPace>& pace, int level) {
  const auto began = std::chrono::steady_clock::now();
  const std::unique_ptr<rocksdb::TablePropertiesCollector> table{
      CompactionPace::rests_by(pace)->CreateTablePropertiesCollector({0, level})};
  keep_busy();
  const long before = pauses_of_thread();
  table->BlockAdd(0, 0, 0);
  return {std::chrono::steady_clock::now() - began, pauses_of_thread() - before};
}

TEST_CASE("given a compaction that keeps up, then it works for a quarter of the time at most") {
  CHECK(write_table(std::make_shared<CompactionPace>(), 1).took >= 4 * work);
}

TEST_CASE("given a flush, or a compaction that somebody waits for, then it does not rest") {
  const auto pace = std::make_shared<CompactionPace>();
  CHECK(write_table(pace, 0).pauses == 0);
  pace->set_awaited(true);
  CHECK(write_table(pace, 1).pauses == 0);
}

TEST_CASE("given flushes that pile up, then compactions do not rest until they have caught up") {
  DiskPlace place;
  place.close();
  const auto opened = open_rocksdb(database_folder(place.dir), {}, OpenMode::existing,
                                   std::make_shared<FirstFailure>());
  REQUIRE(opened.has_value());
  RocksdbDatabase& database = **opened;
  auto* const family = database.family(Family::snapshots);
  REQUIRE(database.db->SetOptions(family, {{"disable_auto_compactions", "true"}}).ok());
  for (int tables = 0; tables < CompactionPace::tables_behind; ++tables) {
    CHECK(database.pace->may_rest());
    REQUIRE(database.db->Put({}, family, "key", "value").ok());
    REQUIRE(database.db->Flush({}, database.handles).ok());
  }
  CHECK(testing::eventually([&] { return !database.pace->may_rest(); }));
  REQUIRE(database.db->SetOptions(family, {{"disable_auto_compactions", "false"}}).ok());
  CHECK(testing::eventually([&] { return database.pace->may_rest(); }));
}

}  // namespace
}  // namespace usher::rocksdb_pace_test
