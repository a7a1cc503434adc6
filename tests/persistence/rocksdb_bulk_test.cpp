// A long log while large copies come, and a short one again behind them.
#include "persistence/rocksdb/rocksdb_bulk.hpp"

#include <chrono>
#include <string>

#include "persistence/rocksdb/rocksdb_database.hpp"
#include "tests/persistence/faulty_file_system.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/eventually.hpp"

namespace usher::rocksdb_bulk_test {
namespace {

using namespace std::chrono_literals;
using testing::eventually;

constexpr std::size_t short_log = 1 << 20, long_log = 64 << 20;

struct Joining {
  explicit Joining(const std::string& faulty_files = ".log") {
    disk->extension = faulty_files;
    place.close();
    place.options.wal_bytes_max = short_log;
    place.options.bulk_wal_bytes_max = long_log;
    place.options.bulk_pause_max = 200ms;
    place.options.env = env.get();
    database = open_rocksdb(database_folder(place.dir), place.options, OpenMode::existing,
                            std::make_shared<FirstFailure>())
                   .value();
  }
  [[nodiscard]] std::uint64_t log_bytes_max() const {
    return database->db->GetDBOptions().max_total_wal_size;
  }
  [[nodiscard]] auto first_level() const {
    const auto rows = database->db->GetOptions(database->family(Family::views));
    return std::pair{rows.max_bytes_for_level_base, rows.level0_file_num_compaction_trigger};
  }
  void write(std::size_t bytes) const {
    REQUIRE(database->db->Put({}, database->redo, "key", std::string(bytes, 'x')).ok());
  }
  [[nodiscard]] std::uint64_t unflushed() const {
    std::uint64_t entries = 0;
    database->db->GetIntProperty(database->redo, rocksdb::DB::Properties::kNumEntriesActiveMemTable,
                                 &entries);
    return entries;
  }

  std::shared_ptr<DiskState> disk = std::make_shared<DiskState>();
  std::unique_ptr<rocksdb::Env> env = faulty_env(disk);
  DiskPlace place;
  std::shared_ptr<RocksdbDatabase> database;
};

TEST_CASE("given more parts than the log holds, then it is long until they end, each time") {
  Joining node;
  const auto usual = node.first_level();
  BulkLoad bulk{*node.database, node.place.options};
  for (int copies = 0; copies < 2; ++copies) {
    CHECK(eventually([&] { return bulk.came(short_log), node.log_bytes_max() == long_log; }));
    CHECK(eventually([&] { return node.log_bytes_max() == short_log; }));
    CHECK(node.first_level() == usual);
  }
}

TEST_CASE("given a small copy, then the log stays short") {
  Joining node;
  BulkLoad{*node.database, node.place.options}.came(short_log - 1);
  CHECK(node.log_bytes_max() == short_log);
}

TEST_CASE("given a long log that is short again, then it is flushed though nobody writes") {
  Joining node;
  const auto usual = node.first_level();
  node.database->resize(node.place.options, Load::bulk);
  CHECK(node.first_level() > usual);
  for (int parts = 0; parts < 3; ++parts) node.write(short_log);
  CHECK(node.unflushed() == 3);
  node.database->resize(node.place.options, Load::usual);
  CHECK(node.unflushed() == 0);
}

// Debian's RocksDB ends the process where it uses a file again whose write has failed.
TEST_CASE("given a disk that takes no file of options, then the log changes all the same") {
  for (const auto fault : {DiskFault::disk_full, DiskFault::sync_fails, DiskFault::create_fails}) {
    Joining node{".dbtmp"};
    node.disk->fault = fault;
    node.database->resize(node.place.options, Load::bulk);
    CHECK(node.log_bytes_max() == long_log);
    node.database->resize(node.place.options, Load::usual);
    CHECK(node.log_bytes_max() == short_log);
    node.write(1);
  }
}

TEST_CASE(
    "given a disk that takes nothing when the log is short again, then the store has failed") {
  for (const auto fault : {DiskFault::disk_full, DiskFault::sync_fails, DiskFault::create_fails}) {
    Joining node{""};
    node.database->resize(node.place.options, Load::bulk);
    node.write(2 * short_log);
    node.disk->fault = fault;
    node.database->resize(node.place.options, Load::usual);
    CHECK(eventually([&] { return node.database->first_failure->happened(); }));
  }
}

}  // namespace
}  // namespace usher::rocksdb_bulk_test
