// Behind a short log, small flushes cost as little as they can (docs/decisions/0048).
#include <rocksdb/metadata.h>

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "persistence/rocksdb/rocksdb_database.hpp"
#include "tests/persistence/stores.hpp"

namespace usher::rocksdb_levels_test {
namespace {

constexpr std::size_t short_log = 16 << 20, long_log = 128 << 20;
constexpr std::size_t value_bytes = 100 << 10;

struct Tables {
  explicit Tables(std::size_t wal_bytes_max) {
    place.close();
    open(wal_bytes_max);
  }
  void open(std::size_t wal_bytes_max) {
    database.reset();
    place.options.wal_bytes_max = wal_bytes_max;
    database = open_rocksdb(database_folder(place.dir), place.options, OpenMode::existing,
                            std::make_shared<FirstFailure>())
                   .value();
  }
  void flush_into(Family family) const {
    const std::string value(value_bytes, 'x');
    REQUIRE(database->db->Put({}, database->family(family), "key", value).ok());
    REQUIRE(database->flush().ok());
  }
  [[nodiscard]] rocksdb::LevelMetaData level(Family family, std::size_t number) const {
    rocksdb::ColumnFamilyMetaData tables;
    database->db->GetColumnFamilyMetaData(database->family(family), &tables);
    return tables.levels[number];
  }
  [[nodiscard]] int flushes_until_compaction(Family family) const {
    REQUIRE(
        database->db->SetOptions(database->family(family), {{"disable_auto_compactions", "true"}})
            .ok());
    int flushes = 0;
    for (std::uint64_t is_due = 0; is_due == 0 && flushes < 30; ++flushes) {
      flush_into(family);
      database->db->GetIntProperty(database->family(family),
                                   rocksdb::DB::Properties::kCompactionPending, &is_due);
    }
    return flushes;
  }

  DiskPlace place;
  std::shared_ptr<RocksdbDatabase> database;
};

TEST_CASE(
    "given a short log, then twice as many flushes of records and rows are compacted at once") {
  CHECK(Tables{long_log}.flushes_until_compaction(Family::journal) == 8);
  CHECK(Tables{short_log}.flushes_until_compaction(Family::journal) == 16);
  CHECK(Tables{long_log}.flushes_until_compaction(Family::views) == 4);
  CHECK(Tables{short_log}.flushes_until_compaction(Family::views) == 8);
}

TEST_CASE("given a short log, then a request asks no more filters than behind a long one") {
  for (const Family family : {Family::streams, Family::snapshots})
    CHECK(Tables{short_log}.flushes_until_compaction(family) == 8);
}

TEST_CASE("given a short log, then a table is compressed when it gets to the second level") {
  const Tables tables{short_log};
  tables.flush_into(Family::journal);
  CHECK(tables.level(Family::journal, 0).size > value_bytes);
  rocksdb::CompactionOptions by_level;
  by_level.compression = rocksdb::kDisableCompressionOption;
  for (const std::size_t level : {1u, 2u}) {
    const std::vector names{tables.level(Family::journal, level - 1).files.at(0).name};
    REQUIRE(tables.database->db
                ->CompactFiles(by_level, tables.database->family(Family::journal), names,
                               static_cast<int>(level))
                .ok());
    CHECK((tables.level(Family::journal, level).size > value_bytes) == (level == 1));
  }
}

TEST_CASE("given a log that is long again, then flushes are compressed, and older ones are read") {
  Tables tables{short_log};
  tables.flush_into(Family::journal);
  tables.open(long_log);
  std::string value;
  CHECK(tables.database->db->Get({}, tables.database->family(Family::journal), "key", &value).ok());
  CHECK(value.size() == value_bytes);
  tables.flush_into(Family::views);
  CHECK(tables.level(Family::views, 0).size < value_bytes / 10);
}

}  // namespace
}  // namespace usher::rocksdb_levels_test
